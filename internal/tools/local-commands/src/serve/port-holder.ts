import type { Clock, SocketAddress } from '@streambus/runtime';
import { runShell } from './run-shell.ts';

/**
 * Prints the id and command line of the process that listens on a port. On Linux it reads /proc, which shows this
 * user's processes, or all processes for root. Elsewhere it uses lsof, if installed. Several processes can
 * have one port on different addresses, so a socket with the address in `$2` comes first.
 */
const script = `
describe() { echo "$1 $(ps -o command= -p "$1" 2>/dev/null || tr '\\0' ' ' < "/proc/$1/cmdline")"; }
if [ -r /proc/net/tcp ]; then
  port=$(printf '%04X' "$1")
  for address in " $2" ''; do grep -h "$address:$port [0-9A-F]*:0000 0A" /proc/net/tcp /proc/net/tcp6; done 2>/dev/null | {
    read -r _ _ _ _ _ _ _ _ _ inode _ || exit
    ls -l /proc/[0-9]*/fd 2>/dev/null | grep -e '^/proc/' -e "socket:.$inode]" | while read -r line; do
      case $line in
        /proc/*) pid=\${line#/proc/} ;;
        *) describe "\${pid%/fd:}"; break ;;
      esac
    done
  }
else
  pid=$(lsof -nP -t "-iTCP:$1" -sTCP:LISTEN 2>/dev/null | head -n 1)
  [ -n "$pid" ] && describe "$pid"
fi
`;

const shownCharacters = 100;

/**
 * Names the process that listens on a port of this machine, such as `process 4242 (node server.js)`; undefined if the
 * operating system does not report it.
 */
export async function findPortHolder({ host, port }: SocketAddress, clock: Clock): Promise<string | undefined> {
  const output = await runShell('streambus-port-holder', script, [String(port), procAddress(host)], clock);
  const [, pid, command = ''] = /^(\d+) (.*)$/m.exec(output) ?? [];
  if (pid === undefined) return undefined;
  return `process ${pid} (${shorten(command.trim())})`;
}

/** An IPv4 address as /proc/net/tcp shows it on a little-endian machine; empty for any other host. */
function procAddress(host: string): string {
  if (!/^\d+(\.\d+){3}$/.test(host)) return '';
  return Buffer.from(host.split('.').map(Number).reverse()).toString('hex').toUpperCase();
}

/** `node server.js …`: a program and its script without their directories. */
function shorten(command: string): string {
  const [program = '', script = '', ...rest] = command.split(' ').map((word, at) => (at < 2 ? nameOf(word) : word));
  const shown = [program, script, ...rest].join(' ').trim();
  return shown.length > shownCharacters ? `${shown.slice(0, shownCharacters)}…` : shown;
}

function nameOf(path: string): string {
  return path.slice(path.lastIndexOf('/') + 1);
}
