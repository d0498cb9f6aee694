# fish completion of PROGRAM, generated from its commands: see PROGRAM(SECTION).

# Prints the values of option $argv[2] of verb $argv[1]. Fails if the option takes no value.
function __PROGRAM_takes
    switch "$argv[1]:$argv[2]"
TAKES
        case '*'
            return 1
    end
end

# Prints the subcommands of verb $argv[1].
function __PROGRAM_verbs
    switch "$argv[1]"
VERBS
    end
end

# Prints the options of verb $argv[1].
function __PROGRAM_options
    switch "$argv[1]"
OPTIONS
    end
GLOBALS
end

# Prints the values of argument number $argv[2], counted from 0, of verb $argv[1].
function __PROGRAM_argument
    switch "$argv[1]:$argv[2]"
ARGUMENTS
    end
end

#if live
# Prints the options before the cursor that the __complete verb needs, each with its value.
function __PROGRAM_kept
    set -l option ''
    for word in (commandline -opc)
        switch "$word"
            case --
                break
            case '--*=*'
                set option (string replace -r '=.*' '' -- "$word")
                set word (string replace -r '^.*?=' '' -- "$word")
            case -e
            case '-e*'
                set option -e
                set word (string replace -r '^-e=?' '' -- "$word")
        end
        if contains -- "$option" CONNECTION
            printf '%s\n' $option (string replace -r '^~/' "$HOME/" -- "$word")
        end
        set option "$word"
    end
end

#end
# Prints the completions for the values $argv[1]. $argv[2] is the text typed so far, and
# $argv[3] is the program.
function __PROGRAM_values
    switch "$argv[1]"
        case ''
        case @files
            __fish_complete_path "$argv[2]"
        case @directories
            __fish_complete_directories "$argv[2]" Directory
#if live
        case @conditions
            switch "$argv[2]"
MEMBERED
                    set -l name (string replace -r '=.*' '=' -- "$argv[2]")
                    __PROGRAM_values @members '' $argv[3] | string replace -r '^' -- "$name"
                case '*'
                    printf '%s\n' CONDITIONS
            end
        case '@*'
            $argv[3] __complete (string sub -s 2 -- $argv[1]) (__PROGRAM_kept) 2>/dev/null </dev/null
#end
        case '*'
            string split ' ' -- $argv[1]
    end
end

function __PROGRAM_complete
    set -l words (commandline -opc)
    set -l current (commandline -ct)
    while string match -qr '^\w+=' -- "$words[1]"
        set -e words[1]
    end
    set -l asked (string replace -r '^~/' "$HOME/" -- "$words[1]")
    set -e words[1]
    set -l place ''
    set -l given 0
    set -l only ''
    while set -q words[1]
        set -l word $words[1]
        set -e words[1]
        if test -n "$only"; or not string match -qr '^-.' -- "$word"
            if test -z "$only" -a $given = 0; and contains -- "$word" (
                    __PROGRAM_verbs "$place" | string replace -r '\t.*' '')
                set place (string trim -- "$place $word")
            else
                set given (math $given + 1)
            end
        else if test "$word" = --
            set only 1
        else if set -l values (__PROGRAM_takes "$place" "$word")
            if not set -q words[1]
                __PROGRAM_values "$values" "$current" $asked
                return
            end
            set -e words[1]
        end
    end
    if test -z "$only"; and string match -qr '^--.*=' -- "$current"
        set -l parts (string split -m 1 = -- "$current")
        if set -l values (__PROGRAM_takes "$place" "$parts[1]")
            __PROGRAM_values "$values" "$parts[2]" $asked | string replace -r '^' -- "$parts[1]="
        end
    else if test -z "$only"; and string match -q -- '-*' "$current"
        __PROGRAM_options "$place"
    else
        if test $given = 0
            __PROGRAM_verbs "$place"
        end
        set -l values (__PROGRAM_argument "$place" $given)
        __PROGRAM_values "$values" "$current" $asked
    end
end

complete -c PROGRAM -e
complete -c PROGRAM -f -a '(__PROGRAM_complete)'
