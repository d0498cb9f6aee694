#compdef PROGRAM
# zsh completion of PROGRAM, generated from its commands: see PROGRAM(SECTION).

#if live
# Completes values of kind $1, which PROGRAM looks up while the user types.
_PROGRAM_live() {
  local -a found=(${(f)"$($asked[1] __complete $1 "${(@)asked[2,-1]}" 2>/dev/null </dev/null)"})
  found=(${${found//:/\\:}/$'\t'/:})
  _describe -t values "$1" found
}

# Completes the conditions of the wait verb.
_PROGRAM_conditions() {
  local ret=1
  if compset -P '(MEMBERED)='; then
    _PROGRAM_live members && ret=0
  elif compset -P '*='; then
    _message number
  else
    compadd -- ALONE && ret=0
    compadd -S = -- VALUED && ret=0
  fi
  return ret
}

#end
FUNCTIONS

_PROGRAM() {
#if live
  local -a asked=(${${(Q)words[1]}/#\~\//$HOME/})
  local word option=
  for word in "${(@Q)words[2,-1]}"; do
    case $word in
    (--) break ;;
    (--*=*) option=${word%%=*} word=${word#*=} ;;
    (-e?*) option=-e word=${${word#-e}#=} ;;
    esac
    case $option in
    (CONNECTION) asked+=($option "${word/#\~\//$HOME/}") ;;
    esac
    option=$word
  done
#end
  local -a globals=(
GLOBALS
  )
  _PROGRAM-
}

if [[ $funcstack[1] = _PROGRAM ]]; then
  _PROGRAM "$@"
elif (($+functions[compdef])); then
  compdef _PROGRAM PROGRAM
else
  print -u 2 'PROGRAM: completion needs compinit: autoload -U compinit && compinit'
fi
