# bash completion of PROGRAM, generated from its commands: see PROGRAM(SECTION).
# shellcheck shell=bash

# Sets $words to the words up to the cursor, including the partly typed last word. Bash's own list
# is not usable as it is, because bash also splits at = and :.
_PROGRAM_words() {
    local line=${COMP_LINE:0:COMP_POINT} i word
    for ((i = 0; i <= COMP_CWORD; i++)); do
        word=${COMP_WORDS[i]}
        if ((i == 0)) || [[ ! $COMP_LINE || $line == [[:blank:]]* ]]; then
            words+=('')
            line=${line#"${line%%[![:blank:]]*}"}
        fi
        [[ ! $COMP_LINE || $line == "$word"* ]] || word=$line
        words[${#words[@]} - 1]+=$word
        line=${line#"$word"}
    done
}

# Sets $values to the values of option $2 of verb $1. Fails if the option takes no value.
_PROGRAM_takes() {
    case $1:$2 in
TAKES
    *) return 1 ;;
    esac
}

# Sets $verbs, $options and $arguments for verb $1. $rest holds the values of any further arguments.
_PROGRAM_place() {
    verbs='' options='GLOBALS' arguments=() rest=''
    case $1 in
PLACES
    esac
}

#if live
# Prints the values of kind $1, for the cluster that the options anywhere on the line name. xargs
# removes the quotes from the line, and runs nothing that is in it.
_PROGRAM_live() {
    local word option='' kept=()
    while IFS= read -r -d '' word && [[ $word != -- ]]; do
        case $word in
        --*=*) option=${word%%=*} word=${word#*=} ;;
        -e?*) option=-e word=${word#-e} word=${word#=} ;;
        esac
        case $option in
        CONNECTION) kept+=("$option" "${word/#'~/'/$HOME/}") ;;
        esac
        option=$word
    done < <(xargs printf '%s\0' <<<"${COMP_LINE:-${COMP_WORDS[*]}}")
    "${words[0]/#'~/'/$HOME/}" __complete "$1" "${kept[@]}"
}

#end
# Adds those of the values $1 that start with $2 to COMPREPLY, each prefixed with $3. Words are not
# expanded, because some come from a cluster.
_PROGRAM_reply() {
    local word
    case $1 in
    @files) compopt -o default 2>/dev/null ;;
    @directories) compopt -o dirnames 2>/dev/null ;;
#if live
    @conditions)
        case $2 in
MEMBERED) _PROGRAM_reply @members "${2#*=}" "$3${2%%=*}=" ;;
        *) _PROGRAM_reply 'CONDITIONS' "$2" "$3" ;;
        esac
        ;;
    @*)
        while read -r word _; do
            [[ $word != "$2"* ]] || COMPREPLY+=("$3$word")
        done < <(_PROGRAM_live "${1#@}" 2>/dev/null </dev/null)
        ;;
#end
    *)
        for word in $1; do
            [[ $word != "$2"* ]] || COMPREPLY+=("$3$word")
        done
        [[ ${#COMPREPLY[@]} != 1 || ${COMPREPLY[0]} != *= ]] || compopt -o nospace 2>/dev/null
        ;;
    esac
}

_PROGRAM() {
    local IFS=$' \t\n' words=() arguments=() verbs options rest values
    local place='' given=0 only='' option='' word current i last breaks
    COMPREPLY=()
    _PROGRAM_words
    last=$((${#words[@]} - 1))
    current=${words[last]}
    _PROGRAM_place ''
    for ((i = 1; i < last; i++)); do
        word=${words[i]}
        if [[ $only || $word != -?* ]]; then
            if [[ ! $only && $given = 0 && $word && " $verbs " == *" $word "* ]]; then
                place=${place:+$place }$word
                _PROGRAM_place "$place"
            else
                given=$((given + 1))
            fi
        elif [[ $word == -- ]]; then
            only=1
        elif _PROGRAM_takes "$place" "$word"; then
            option=$word
            i=$((i + 1))
        fi
    done
    if ((i > last)); then
        _PROGRAM_takes "$place" "$option"
        _PROGRAM_reply "$values" "$current" ''
    elif [[ ! $only && $current == --*=* ]]; then
        ! _PROGRAM_takes "$place" "${current%%=*}" ||
            _PROGRAM_reply "$values" "${current#*=}" "${current%%=*}="
    elif [[ ! $only && $current == -* ]]; then
        _PROGRAM_reply "$options" "$current" ''
    else
        ((given)) || _PROGRAM_reply "$verbs" "$current" ''
        _PROGRAM_reply "${arguments[given]-$rest}" "$current" ''
    fi
    # Readline replaces only the text after the last = or : of the word.
    breaks=${COMP_WORDBREAKS//[^=:]/}
    if [[ $breaks && $current == *["$breaks"]* ]]; then
        COMPREPLY=("${COMPREPLY[@]#"${current%"${current##*["$breaks"]}"}"}")
    fi
}

complete -F _PROGRAM PROGRAM
