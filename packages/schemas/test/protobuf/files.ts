/* The verdicts on these files are those of protoc 35.1. */

const proto2 = (text: string): string => `syntax = "proto2"; ${text}`;
const proto3 = (text: string): string => `syntax = "proto3"; ${text}`;
const e2023 = (text: string): string => `edition = "2023"; ${text}`;
const e2024 = (text: string): string => `edition = "2024"; ${text}`;
const options = `import "google/protobuf/descriptor.proto";
  message Rule { optional int32 min = 1; repeated string tags = 2; map<string, int32> limits = 3; optional Rule next = 4; }
  extend google.protobuf.FieldOptions { optional Rule rule = 50000; repeated int32 marks = 50001; }`;

/** Files that protoc refuses and that a registry may have stored, each with a part of its error. */
export const invalidFiles: readonly (readonly [string, string])[] = [
  [
    proto3('message M { reserved 1; string a = 1; }'),
    'M: the number 1 is used by both a reserved range and the field a',
  ],
  [proto3('message M { reserved "a"; string a = 1; }'), 'the name a is reserved'],
  [proto3('message M { reserved "a", "a"; }'), 'reserved twice'],
  [proto3('message M { reserved 1 to 5, 5; }'), 'the number 5 is used by both'],
  [proto3('message M { reserved 5 to 1; }'), 'ends before it starts'],
  [proto3('message M { reserved 0; }'), 'must start at 1'],
  [proto3('message M { reserved a; }'), 'a quoted string is expected'],
  [e2023('message M { reserved "a"; }'), 'a name without quotes'],
  [proto3('enum E { A = 1; } message M {}'), 'must be 0'],
  [proto3('enum E { A = 0; A = 0; } message M {}'), 'A is defined twice'],
  [proto3('enum E { A = 0; } enum F { A = 0; } message M {}'), 'A is defined twice'],
  [proto3('enum E { A = 0; B = 0; } message M {}'), 'allow_alias'],
  [proto3('enum E { option allow_alias = true; A = 0; } message M {}'), 'no values have the same number'],
  [proto3('enum E { A = 0; B = 2147483648; } message M {}'), 'does not fit into int32'],
  [proto3('enum E { A = 0; B = 1; reserved 1; } message M {}'), 'the number 1 is used by both'],
  [proto3('enum Kind { KIND_A = 0; A = 1; } message M {}'), 'differ only in case or in the prefix'],
  [proto2('enum Kind { KIND_A = 0; A = 1; } message M {}'), 'differ only in case or in the prefix'],
  [proto2('enum E { A = 1; } message M { map<string, E> a = 1; }'), 'an enum in a map must be 0'],
  [proto3('message M { string a = 1 [default = "x"]; }'), 'proto3 has no default values'],
  [proto2('message M { optional int32 a = 1 [default = "x"]; }'), '"x" is not a value of int32'],
  [proto2('message M { optional uint32 a = 1 [default = -1]; }'), '-1 is not a value of uint32'],
  [proto2('message M { repeated int32 a = 1 [default = 1]; }'), 'only a singular'],
  [proto2('message M { optional int32 a = 1 [default = 1, default = 2]; }'), 'set twice'],
  [proto2('enum E { A = 1; } message M { optional E a = 1 [default = B]; }'), 'B is not a value of E'],
  [proto3('message M { repeated map<string, string> a = 1; }'), 'a map cannot be repeated'],
  [proto3('message M { oneof o { map<string, string> a = 1; } }'), 'a map cannot be in a oneof'],
  [proto3('message M { map<string, string> a = 1; message AEntry {} }'), 'needs the name AEntry'],
  [proto3('message M { oneof o {} }'), 'has no fields'],
  [proto3('message M { oneof a { string a = 1; } }'), 'M.a is defined twice'],
  [proto3('message M { string a = 1; message a {} }'), 'M.a is defined twice'],
  [proto3('message M { string a_b = 1; string aB = 2; }'), 'the same JSON name "aB"'],
  [proto3('message M { string a = 1 [json_name = "b"]; string b = 2; }'), 'the same JSON name "b"'],
  [proto3('message M { string a = 1.0; }'), 'the number of a field is expected'],
  [proto3('message M { repeated string a = 1 [packed = true]; }'), 'can be packed'],
  [proto3('message M { string a = 1 [lazy = true]; }'), 'only messages can be lazy'],
  [proto3('message M { string a = 1 [jstype = JS_STRING]; }'), 'jstype'],
  [proto3('message M { optional group G = 1 {} }'), 'only proto2 has groups'],
  [proto3('message M { extensions 5; }'), 'no extension ranges'],
  [proto2('message M { extensions 1 to 5; optional int32 a = 2; }'), 'the number 2 is used by both'],
  [proto2('message M { extensions 5; } extend M { optional int32 a = 6; }'), 'not in an extension range'],
  [proto2('message M { extensions 5; } extend M { required int32 a = 5; }'), 'cannot be required'],
  [proto2('message M { extensions 5; } extend M { optional int32 a = 5; optional int32 b = 5; }'), 'another extension'],
  [proto2('message M {} extend Other { optional int32 a = 5; }'), 'unknown type Other'],
  [proto3('message M {} service S { rpc A (M) returns (Other); }'), 'S.A: unknown type Other'],
  [proto3('message M {} service S { nonsense }'), 'rpc is expected'],
  [proto3('package a; message M { message a {} a.M m = 1; }'), 'a.M means a.M.a.M'],
  [proto3(`package ${'a'.repeat(512)}; message M {}`), 'at most 511 characters'],
  [proto3('package a; package b; message M {}'), 'only one package'],
  ['package a; syntax = "proto3"; message M {}', 'must be the first statement'],
  [proto3('import "google/protobuf/any.proto"; import "google/protobuf/any.proto"; message M {}'), 'imported twice'],
  [proto3('option nothing = 1; message M {}'), 'has no field nothing'],
  [proto3('option java_package = 1; message M {}'), 'expected a string'],
  [proto3('option java_package = "a"; option java_package = "b"; message M {}'), 'is repeated'],
  [proto3('option deprecated = 1; message M {}'), 'neither true nor false'],
  [proto3('option 1 2 3; message M {}'), 'the name of an option is expected'],
  [proto3('message M { string a = 1 [(mine) = 1]; }'), 'mine is not defined'],
  [proto2(`${options} message M { optional int32 a = 1 [(rule).max = 1]; }`), 'Rule has no field max'],
  [proto2(`${options} message M { optional int32 a = 1 [(rule).min = 1, (rule).min = 2]; }`), 'is repeated'],
  [proto2(`${options} message M { option (rule).min = 1; }`), 'extends google.protobuf.FieldOptions'],
  [proto3('option features.field_presence = IMPLICIT; message M {}'), 'features need an edition'],
  ['edition = "1999"; message M { string a = 1; }', 'the edition 1999 is unknown'],
  [e2023('message M { optional string a = 1; }'), 'do not have the label optional'],
  [e2023('message M { repeated int32 a = 1 [packed = true]; }'), 'do not have the option packed'],
  [e2023('message M { option features.field_presence = IMPLICIT; }'), 'cannot be used here'],
  [e2023('message M { M a = 1 [features.field_presence = IMPLICIT]; }'), 'implicit presence'],
  [e2023('message M { int32 a = 1 [features.field_presence = IMPLICIT, default = 1]; }'), 'implicit presence'],
  [e2023('message M { int32 a = 1 [features.message_encoding = DELIMITED]; }'), 'only messages'],
  [e2023('message M { int32 a = 1 [features.utf8_validation = NONE]; }'), 'only strings'],
  [e2023('option features.enforce_naming_style = STYLE2024; message M {}'), 'needs a later edition'],
  [e2023('export message M {}'), 'needs edition 2024'],
  [e2024('message M { string Name = 1; }'), 'Name must be in lower_snake_case'],
  [e2024('option java_multiple_files = true; message M {}'), 'java_multiple_files'],
  [proto3(`${'message M {'.repeat(32)}${'}'.repeat(32)}`), 'more than 31 levels'],
];

export const validFiles: readonly string[] = [
  proto3(`${'message M {'.repeat(31)}${'}'.repeat(31)}`),
  proto3(`package a.b; option java_package = "com" '.a'; option optimize_for = SPEED; import public "google/protobuf/empty.proto";
    service S { option deprecated = true; rpc A (stream M) returns (google.protobuf.Empty) { option idempotency_level = IDEMPOTENT; } }
    message M { reserved 5, 0x10 to max; reserved "old"; message Before {} map<int32, M> by_id = 1; message After {}
      optional string _a = 2 [json_name = "\\u00e4\\"\\n"]; oneof o { b.M m = 3; local l = 4; } }
    message local { local message = 1; } enum E { option allow_alias = true; A = 0; B = 0 [deprecated = true]; reserved -5 to -1, 9 to max; }`),
  proto2(`message M { optional bytes a = 1 [default = "\\0\\xff'é"]; optional float b = 2 [default = 0.1]; optional double c = 3 [default = -inf];
    optional sint64 d = 4 [default = -0x10]; optional string e = 5 [default = 'a"b']; optional double f = 6 [default = 1e20];
    optional int32 a_b = 7; optional int32 aB = 8; repeated group G = 9 { required int32 n = 1; } oneof o { group H = 10 {} }
    extensions 100 to 199, 300; } extend M { optional group X = 100 {} } message Last {}`),
  proto2(`package p; ${options} message M { optional int32 a = 1 [(marks) = 2, (rule).next.min = -1, (p.rule).tags = "x", (marks) = 1];
    optional int32 b = 2 [(rule) = { tags: ["a", 'b'] limits { key: "z" value: 1 } limits < key: "a" value: 2 >, next: {} }]; }`),
  e2023(`option features.field_presence = IMPLICIT; message M { reserved old; M a = 1 [features.message_encoding = DELIMITED];
    int32 b = 2 [features = { field_presence: LEGACY_REQUIRED }]; } enum E { option features.enum_type = CLOSED; A = 1; }`),
  e2024('import option "google/protobuf/descriptor.proto"; export message M { local enum E { E_A = 0; } E e = 1; }'),
  e2024('option features.enforce_naming_style = STYLE_LEGACY; message m { string Name = 1; }'),
];
