import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { writeFile } from 'node:fs/promises';
import { type AddressInfo, createServer } from 'node:net';
import { join } from 'node:path';
import type { Example } from './readme-examples.ts';

/** The address at which examples expect a broker. */
const usualBroker = 'localhost:9092';

/** How long an example may take on a busy machine. */
const maxRunMs = 120_000;

/** Runs examples, which are files of the project, with one Node; resolves with a text for each that fails. */
export async function runExamples(project: string, node: string, examples: readonly Example[]): Promise<string[]> {
  const isClient = ({ code }: Example): boolean => code.includes(usualBroker);
  const problems: string[] = [];
  // One at a time: some have several nodes, which elect another leader when they are kept from the processor.
  for (const example of examples.filter((one) => !isClient(one))) {
    problems.push(...(await runExample(project, node, example)));
  }
  return [...problems, ...(await runClients(project, node, examples.filter(isClient)))];
}

/** Runs examples for a broker beside one that the same Node runs. They read forever, and are done when they print a line. */
async function runClients(project: string, node: string, clients: readonly Example[]): Promise<string[]> {
  if (clients.length === 0) return [];
  const command = ['node_modules/streambus/bin/streambus.js', 'dev', '--kafka-listen', '127.0.0.1:0'];
  await using broker = start(project, node, [...command, '--admin-listen', 'none']);
  const { output } = await broker.line;
  const address = /kafka=(\S+)/.exec(output)?.[1];
  if (address === undefined) return [`streambus dev does not start with ${node}:\n${output}`];
  const problems: string[] = [];
  for (const client of clients) {
    const file = `${address.replace(/.*:/, 'port-')}-${client.file}`;
    const code = client.code.replaceAll(usualBroker, address);
    problems.push(...(await runExample(project, node, { ...client, file, code, processes: [[]] })));
  }
  return problems;
}

async function runExample(project: string, node: string, example: Example): Promise<string[]> {
  const { readme, file, code, processes } = example;
  const ports = await freePortsFor([...(code.match(portInCode) ?? []), ...processes.flat().filter(isPort)]);
  const relocate = (port: string): string => ports.get(port) ?? port;
  await writeFile(join(project, file), code.replace(portInCode, relocate));
  const ends = processes.length === 0;
  const programs = (ends ? [[]] : processes).map((args) => start(project, node, [file, ...args.map(relocate)]));
  const results = await Promise.all(programs.map((program) => (ends ? program.end : program.line)));
  for (const program of programs) await program[Symbol.asyncDispose]();
  return results
    .filter(({ end }) => end !== 0 && end !== 'running')
    .map(({ end, output }) => `${file} of ${readme} fails with ${node} (${end}):\n${output}`);
}

/** How far a program has come: its exit code or signal, or `running`. */
interface Progress {
  readonly end: number | string;
  readonly output: string;
}

interface Program extends AsyncDisposable {
  readonly end: Promise<Progress>;
  /** Resolves with the first line of output, or with the end of a program that prints none. */
  readonly line: Promise<Progress>;
}

function start(project: string, node: string, args: readonly string[]): Program {
  const child = spawn(node, args, { cwd: project, stdio: ['ignore', 'pipe', 'pipe'], timeout: maxRunMs });
  let output = '';
  child.stderr.on('data', (chunk: Buffer) => {
    output += chunk;
  });
  const line = new Promise<Progress>((resolve) => {
    child.stdout.on('data', (chunk: Buffer) => {
      output += chunk;
      if (output.includes('\n')) resolve({ end: 'running', output });
    });
  });
  const end = once(child, 'close').then(([code, signal]) => ({ end: code ?? signal, output }));
  return {
    end,
    line: Promise.race([line, end]),
    async [Symbol.asyncDispose]() {
      child.kill('SIGKILL');
      await end;
    },
  };
}

/** The ports by which the processes of an example find each other. */
const portInCode = /\b700\d\b/g;
const isPort = (arg: string): boolean => /^\d{4,5}$/.test(arg);

async function freePortsFor(used: readonly string[]): Promise<ReadonlyMap<string, string>> {
  const ports = new Map<string, string>();
  for (const port of new Set(used)) ports.set(port, String(await freePort()));
  return ports;
}

async function freePort(): Promise<number> {
  const server = createServer().listen(0, '127.0.0.1');
  await once(server, 'listening');
  const { port } = server.address() as AddressInfo;
  server.close();
  await once(server, 'close');
  return port;
}
