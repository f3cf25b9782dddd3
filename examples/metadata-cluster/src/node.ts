import { createMetadataLogStateMachine, createMetadataProposer } from '@streambus/codec';
import { createMetadataStateMachine, createMetadataStore } from '@streambus/metadata';
import { nodeClock, nodeRandom } from '@streambus/runtime/node';
import { startOnCore } from './on-core.ts';
import { startOnRaftNode } from './on-raft-node.ts';
import type { NodeSettings } from './settings.ts';
import { type Step, steps } from './steps.ts';

process.on('disconnect', () => process.exit());

const settings: NodeSettings = JSON.parse(process.argv[2] ?? '');
const start = settings.onCore ? startOnCore : startOnRaftNode;

const stateMachine = createMetadataStateMachine();
const log = await start(settings, createMetadataLogStateMachine(stateMachine));
const proposer = createMetadataProposer(log);
const store = createMetadataStore({}, { proposer, stateMachine, clock: nodeClock, random: nodeRandom });

process.on('message', async (step: Step) => process.send?.({ result: await steps[step](store) }));
