export { type DescribedGroup, describeGroups, type GroupMember, type NamedPartition } from '@streambus/broker-api';
