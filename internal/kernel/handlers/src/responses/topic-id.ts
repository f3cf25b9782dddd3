/** The protocol's value for "no topic id". */
export const noTopicId = '00000000-0000-0000-0000-000000000000';
