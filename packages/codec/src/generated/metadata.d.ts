import * as $protobuf from "protobufjs/minimal.js";

/** Namespace metadata. */
export namespace metadata {

    /**
     * Properties of an Endpoint.
     * @deprecated Use metadata.Endpoint.$Properties instead.
     */
    interface IEndpoint extends metadata.Endpoint.$Properties {
    }

    /** Represents an Endpoint. */
    class Endpoint {

        /**
         * Constructs a new Endpoint.
         * @param [properties] Properties to set
         */
        constructor(properties?: metadata.Endpoint.$Properties);

        /** Unknown fields preserved while decoding when enabled */
        $unknowns?: Uint8Array[];

        /** Endpoint listener. */
        listener: string;

        /** Endpoint host. */
        host: string;

        /** Endpoint port. */
        port: number;

        /**
         * Encodes the specified Endpoint message. Does not implicitly {@link metadata.Endpoint.verify|verify} messages.
         * @param message Endpoint message or plain object to encode
         * @param [writer] Writer to encode to
         * @returns Writer
         */
        static encode(message: metadata.Endpoint.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

        /**
         * Decodes an Endpoint message from the specified reader or buffer.
         * @param reader Reader or buffer to decode from
         * @param [length] Message length if known beforehand
         * @returns {metadata.Endpoint & metadata.Endpoint.$Shape} Endpoint
         * @throws {Error} If the payload is not a reader or valid buffer
         * @throws {$protobuf.util.ProtocolError} If required fields are missing
         */
        static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): metadata.Endpoint & metadata.Endpoint.$Shape;
    }

    namespace Endpoint {

        /** Properties of an Endpoint. */
        interface $Properties {

            /** Endpoint listener */
            listener?: (string|null);

            /** Endpoint host */
            host?: (string|null);

            /** Endpoint port */
            port?: (number|null);

            /** Unknown fields preserved while decoding when enabled */
            $unknowns?: Uint8Array[];
        }

        /** Shape of an Endpoint. */
        type $Shape = metadata.Endpoint.$Properties;
    }

    /**
     * Properties of an Endpoints.
     * @deprecated Use metadata.Endpoints.$Properties instead.
     */
    interface IEndpoints extends metadata.Endpoints.$Properties {
    }

    /** Represents an Endpoints. */
    class Endpoints {

        /**
         * Constructs a new Endpoints.
         * @param [properties] Properties to set
         */
        constructor(properties?: metadata.Endpoints.$Properties);

        /** Unknown fields preserved while decoding when enabled */
        $unknowns?: Uint8Array[];

        /** Endpoints endpoints. */
        endpoints: metadata.Endpoint.$Properties[];

        /**
         * Encodes the specified Endpoints message. Does not implicitly {@link metadata.Endpoints.verify|verify} messages.
         * @param message Endpoints message or plain object to encode
         * @param [writer] Writer to encode to
         * @returns Writer
         */
        static encode(message: metadata.Endpoints.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

        /**
         * Decodes an Endpoints message from the specified reader or buffer.
         * @param reader Reader or buffer to decode from
         * @param [length] Message length if known beforehand
         * @returns {metadata.Endpoints & metadata.Endpoints.$Shape} Endpoints
         * @throws {Error} If the payload is not a reader or valid buffer
         * @throws {$protobuf.util.ProtocolError} If required fields are missing
         */
        static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): metadata.Endpoints & metadata.Endpoints.$Shape;
    }

    namespace Endpoints {

        /** Properties of an Endpoints. */
        interface $Properties {

            /** Endpoints endpoints */
            endpoints?: (metadata.Endpoint.$Properties[]|null);

            /** Unknown fields preserved while decoding when enabled */
            $unknowns?: Uint8Array[];
        }

        /** Shape of an Endpoints. */
        type $Shape = metadata.Endpoints.$Properties;
    }

    /**
     * Properties of a SupportedFeature.
     * @deprecated Use metadata.SupportedFeature.$Properties instead.
     */
    interface ISupportedFeature extends metadata.SupportedFeature.$Properties {
    }

    /** Represents a SupportedFeature. */
    class SupportedFeature {

        /**
         * Constructs a new SupportedFeature.
         * @param [properties] Properties to set
         */
        constructor(properties?: metadata.SupportedFeature.$Properties);

        /** Unknown fields preserved while decoding when enabled */
        $unknowns?: Uint8Array[];

        /** SupportedFeature name. */
        name: string;

        /** SupportedFeature minLevel. */
        minLevel: number;

        /** SupportedFeature maxLevel. */
        maxLevel: number;

        /**
         * Encodes the specified SupportedFeature message. Does not implicitly {@link metadata.SupportedFeature.verify|verify} messages.
         * @param message SupportedFeature message or plain object to encode
         * @param [writer] Writer to encode to
         * @returns Writer
         */
        static encode(message: metadata.SupportedFeature.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

        /**
         * Decodes a SupportedFeature message from the specified reader or buffer.
         * @param reader Reader or buffer to decode from
         * @param [length] Message length if known beforehand
         * @returns {metadata.SupportedFeature & metadata.SupportedFeature.$Shape} SupportedFeature
         * @throws {Error} If the payload is not a reader or valid buffer
         * @throws {$protobuf.util.ProtocolError} If required fields are missing
         */
        static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): metadata.SupportedFeature & metadata.SupportedFeature.$Shape;
    }

    namespace SupportedFeature {

        /** Properties of a SupportedFeature. */
        interface $Properties {

            /** SupportedFeature name */
            name?: (string|null);

            /** SupportedFeature minLevel */
            minLevel?: (number|null);

            /** SupportedFeature maxLevel */
            maxLevel?: (number|null);

            /** Unknown fields preserved while decoding when enabled */
            $unknowns?: Uint8Array[];
        }

        /** Shape of a SupportedFeature. */
        type $Shape = metadata.SupportedFeature.$Properties;
    }

    /**
     * Properties of a SupportedFeatures.
     * @deprecated Use metadata.SupportedFeatures.$Properties instead.
     */
    interface ISupportedFeatures extends metadata.SupportedFeatures.$Properties {
    }

    /** Represents a SupportedFeatures. */
    class SupportedFeatures {

        /**
         * Constructs a new SupportedFeatures.
         * @param [properties] Properties to set
         */
        constructor(properties?: metadata.SupportedFeatures.$Properties);

        /** Unknown fields preserved while decoding when enabled */
        $unknowns?: Uint8Array[];

        /** SupportedFeatures features. */
        features: metadata.SupportedFeature.$Properties[];

        /**
         * Encodes the specified SupportedFeatures message. Does not implicitly {@link metadata.SupportedFeatures.verify|verify} messages.
         * @param message SupportedFeatures message or plain object to encode
         * @param [writer] Writer to encode to
         * @returns Writer
         */
        static encode(message: metadata.SupportedFeatures.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

        /**
         * Decodes a SupportedFeatures message from the specified reader or buffer.
         * @param reader Reader or buffer to decode from
         * @param [length] Message length if known beforehand
         * @returns {metadata.SupportedFeatures & metadata.SupportedFeatures.$Shape} SupportedFeatures
         * @throws {Error} If the payload is not a reader or valid buffer
         * @throws {$protobuf.util.ProtocolError} If required fields are missing
         */
        static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): metadata.SupportedFeatures & metadata.SupportedFeatures.$Shape;
    }

    namespace SupportedFeatures {

        /** Properties of a SupportedFeatures. */
        interface $Properties {

            /** SupportedFeatures features */
            features?: (metadata.SupportedFeature.$Properties[]|null);

            /** Unknown fields preserved while decoding when enabled */
            $unknowns?: Uint8Array[];
        }

        /** Shape of a SupportedFeatures. */
        type $Shape = metadata.SupportedFeatures.$Properties;
    }

    /**
     * Properties of a ConfigEntry.
     * @deprecated Use metadata.ConfigEntry.$Properties instead.
     */
    interface IConfigEntry extends metadata.ConfigEntry.$Properties {
    }

    /** Represents a ConfigEntry. */
    class ConfigEntry {

        /**
         * Constructs a new ConfigEntry.
         * @param [properties] Properties to set
         */
        constructor(properties?: metadata.ConfigEntry.$Properties);

        /** Unknown fields preserved while decoding when enabled */
        $unknowns?: Uint8Array[];

        /** ConfigEntry key. */
        key: string;

        /** ConfigEntry value. */
        value: string;

        /**
         * Encodes the specified ConfigEntry message. Does not implicitly {@link metadata.ConfigEntry.verify|verify} messages.
         * @param message ConfigEntry message or plain object to encode
         * @param [writer] Writer to encode to
         * @returns Writer
         */
        static encode(message: metadata.ConfigEntry.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

        /**
         * Decodes a ConfigEntry message from the specified reader or buffer.
         * @param reader Reader or buffer to decode from
         * @param [length] Message length if known beforehand
         * @returns {metadata.ConfigEntry & metadata.ConfigEntry.$Shape} ConfigEntry
         * @throws {Error} If the payload is not a reader or valid buffer
         * @throws {$protobuf.util.ProtocolError} If required fields are missing
         */
        static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): metadata.ConfigEntry & metadata.ConfigEntry.$Shape;
    }

    namespace ConfigEntry {

        /** Properties of a ConfigEntry. */
        interface $Properties {

            /** ConfigEntry key */
            key?: (string|null);

            /** ConfigEntry value */
            value?: (string|null);

            /** Unknown fields preserved while decoding when enabled */
            $unknowns?: Uint8Array[];
        }

        /** Shape of a ConfigEntry. */
        type $Shape = metadata.ConfigEntry.$Properties;
    }

    /**
     * Properties of a Replicas.
     * @deprecated Use metadata.Replicas.$Properties instead.
     */
    interface IReplicas extends metadata.Replicas.$Properties {
    }

    /** Represents a Replicas. */
    class Replicas {

        /**
         * Constructs a new Replicas.
         * @param [properties] Properties to set
         */
        constructor(properties?: metadata.Replicas.$Properties);

        /** Unknown fields preserved while decoding when enabled */
        $unknowns?: Uint8Array[];

        /** Replicas brokerIds. */
        brokerIds: number[];

        /**
         * Encodes the specified Replicas message. Does not implicitly {@link metadata.Replicas.verify|verify} messages.
         * @param message Replicas message or plain object to encode
         * @param [writer] Writer to encode to
         * @returns Writer
         */
        static encode(message: metadata.Replicas.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

        /**
         * Decodes a Replicas message from the specified reader or buffer.
         * @param reader Reader or buffer to decode from
         * @param [length] Message length if known beforehand
         * @returns {metadata.Replicas & metadata.Replicas.$Shape} Replicas
         * @throws {Error} If the payload is not a reader or valid buffer
         * @throws {$protobuf.util.ProtocolError} If required fields are missing
         */
        static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): metadata.Replicas & metadata.Replicas.$Shape;
    }

    namespace Replicas {

        /** Properties of a Replicas. */
        interface $Properties {

            /** Replicas brokerIds */
            brokerIds?: (number[]|null);

            /** Unknown fields preserved while decoding when enabled */
            $unknowns?: Uint8Array[];
        }

        /** Shape of a Replicas. */
        type $Shape = metadata.Replicas.$Properties;
    }

    /**
     * Properties of an Assignment.
     * @deprecated Use metadata.Assignment.$Properties instead.
     */
    interface IAssignment extends metadata.Assignment.$Properties {
    }

    /** Represents an Assignment. */
    class Assignment {

        /**
         * Constructs a new Assignment.
         * @param [properties] Properties to set
         */
        constructor(properties?: metadata.Assignment.$Properties);

        /** Unknown fields preserved while decoding when enabled */
        $unknowns?: Uint8Array[];

        /** Assignment partitions. */
        partitions: metadata.Replicas.$Properties[];

        /**
         * Encodes the specified Assignment message. Does not implicitly {@link metadata.Assignment.verify|verify} messages.
         * @param message Assignment message or plain object to encode
         * @param [writer] Writer to encode to
         * @returns Writer
         */
        static encode(message: metadata.Assignment.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

        /**
         * Decodes an Assignment message from the specified reader or buffer.
         * @param reader Reader or buffer to decode from
         * @param [length] Message length if known beforehand
         * @returns {metadata.Assignment & metadata.Assignment.$Shape} Assignment
         * @throws {Error} If the payload is not a reader or valid buffer
         * @throws {$protobuf.util.ProtocolError} If required fields are missing
         */
        static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): metadata.Assignment & metadata.Assignment.$Shape;
    }

    namespace Assignment {

        /** Properties of an Assignment. */
        interface $Properties {

            /** Assignment partitions */
            partitions?: (metadata.Replicas.$Properties[]|null);

            /** Unknown fields preserved while decoding when enabled */
            $unknowns?: Uint8Array[];
        }

        /** Shape of an Assignment. */
        type $Shape = metadata.Assignment.$Properties;
    }

    /**
     * Properties of a TopicPartition.
     * @deprecated Use metadata.TopicPartition.$Properties instead.
     */
    interface ITopicPartition extends metadata.TopicPartition.$Properties {
    }

    /** Represents a TopicPartition. */
    class TopicPartition {

        /**
         * Constructs a new TopicPartition.
         * @param [properties] Properties to set
         */
        constructor(properties?: metadata.TopicPartition.$Properties);

        /** Unknown fields preserved while decoding when enabled */
        $unknowns?: Uint8Array[];

        /** TopicPartition name. */
        name: string;

        /** TopicPartition partition. */
        partition: number;

        /**
         * Encodes the specified TopicPartition message. Does not implicitly {@link metadata.TopicPartition.verify|verify} messages.
         * @param message TopicPartition message or plain object to encode
         * @param [writer] Writer to encode to
         * @returns Writer
         */
        static encode(message: metadata.TopicPartition.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

        /**
         * Decodes a TopicPartition message from the specified reader or buffer.
         * @param reader Reader or buffer to decode from
         * @param [length] Message length if known beforehand
         * @returns {metadata.TopicPartition & metadata.TopicPartition.$Shape} TopicPartition
         * @throws {Error} If the payload is not a reader or valid buffer
         * @throws {$protobuf.util.ProtocolError} If required fields are missing
         */
        static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): metadata.TopicPartition & metadata.TopicPartition.$Shape;
    }

    namespace TopicPartition {

        /** Properties of a TopicPartition. */
        interface $Properties {

            /** TopicPartition name */
            name?: (string|null);

            /** TopicPartition partition */
            partition?: (number|null);

            /** Unknown fields preserved while decoding when enabled */
            $unknowns?: Uint8Array[];
        }

        /** Shape of a TopicPartition. */
        type $Shape = metadata.TopicPartition.$Properties;
    }

    /**
     * Properties of a RegisterBroker.
     * @deprecated Use metadata.RegisterBroker.$Properties instead.
     */
    interface IRegisterBroker extends metadata.RegisterBroker.$Properties {
    }

    /** Represents a RegisterBroker. */
    class RegisterBroker {

        /**
         * Constructs a new RegisterBroker.
         * @param [properties] Properties to set
         */
        constructor(properties?: metadata.RegisterBroker.$Properties);

        /** Unknown fields preserved while decoding when enabled */
        $unknowns?: Uint8Array[];

        /** RegisterBroker brokerId. */
        brokerId: number;

        /** RegisterBroker incarnation. */
        incarnation: string;

        /** RegisterBroker endpoints. */
        endpoints: metadata.Endpoint.$Properties[];

        /** RegisterBroker rack. */
        rack?: (string|null);

        /** RegisterBroker supportedFeatures. */
        supportedFeatures?: (metadata.SupportedFeatures.$Properties|null);

        /** RegisterBroker previousIncarnation. */
        previousIncarnation?: (string|null);

        /** RegisterBroker wasNeverRegistered. */
        wasNeverRegistered: boolean;

        /** RegisterBroker mayHaveLostTail. */
        mayHaveLostTail?: (boolean|null);

        /** RegisterBroker machine. */
        machine?: (number|null);

        /**
         * Encodes the specified RegisterBroker message. Does not implicitly {@link metadata.RegisterBroker.verify|verify} messages.
         * @param message RegisterBroker message or plain object to encode
         * @param [writer] Writer to encode to
         * @returns Writer
         */
        static encode(message: metadata.RegisterBroker.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

        /**
         * Decodes a RegisterBroker message from the specified reader or buffer.
         * @param reader Reader or buffer to decode from
         * @param [length] Message length if known beforehand
         * @returns {metadata.RegisterBroker & metadata.RegisterBroker.$Shape} RegisterBroker
         * @throws {Error} If the payload is not a reader or valid buffer
         * @throws {$protobuf.util.ProtocolError} If required fields are missing
         */
        static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): metadata.RegisterBroker & metadata.RegisterBroker.$Shape;
    }

    namespace RegisterBroker {

        /** Properties of a RegisterBroker. */
        interface $Properties {

            /** RegisterBroker brokerId */
            brokerId?: (number|null);

            /** RegisterBroker incarnation */
            incarnation?: (string|null);

            /** RegisterBroker endpoints */
            endpoints?: (metadata.Endpoint.$Properties[]|null);

            /** RegisterBroker rack */
            rack?: (string|null);

            /** RegisterBroker supportedFeatures */
            supportedFeatures?: (metadata.SupportedFeatures.$Properties|null);

            /** RegisterBroker previousIncarnation */
            previousIncarnation?: (string|null);

            /** RegisterBroker wasNeverRegistered */
            wasNeverRegistered?: (boolean|null);

            /** RegisterBroker mayHaveLostTail */
            mayHaveLostTail?: (boolean|null);

            /** RegisterBroker machine */
            machine?: (number|null);

            /** Unknown fields preserved while decoding when enabled */
            $unknowns?: Uint8Array[];
        }

        /** Shape of a RegisterBroker. */
        type $Shape = metadata.RegisterBroker.$Properties;
    }

    /**
     * Properties of an UpdateBroker.
     * @deprecated Use metadata.UpdateBroker.$Properties instead.
     */
    interface IUpdateBroker extends metadata.UpdateBroker.$Properties {
    }

    /** Represents an UpdateBroker. */
    class UpdateBroker {

        /**
         * Constructs a new UpdateBroker.
         * @param [properties] Properties to set
         */
        constructor(properties?: metadata.UpdateBroker.$Properties);

        /** Unknown fields preserved while decoding when enabled */
        $unknowns?: Uint8Array[];

        /** UpdateBroker brokerId. */
        brokerId: number;

        /** UpdateBroker incarnation. */
        incarnation: string;

        /** UpdateBroker endpoints. */
        endpoints?: (metadata.Endpoints.$Properties|null);

        /** UpdateBroker rack. */
        rack?: (string|null);

        /** UpdateBroker removeRack. */
        removeRack: boolean;

        /** UpdateBroker supportedFeatures. */
        supportedFeatures?: (metadata.SupportedFeatures.$Properties|null);

        /** UpdateBroker demotion. */
        demotion?: (metadata.Demotion.$Properties|null);

        /** UpdateBroker endDemotion. */
        endDemotion: boolean;

        /**
         * Encodes the specified UpdateBroker message. Does not implicitly {@link metadata.UpdateBroker.verify|verify} messages.
         * @param message UpdateBroker message or plain object to encode
         * @param [writer] Writer to encode to
         * @returns Writer
         */
        static encode(message: metadata.UpdateBroker.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

        /**
         * Decodes an UpdateBroker message from the specified reader or buffer.
         * @param reader Reader or buffer to decode from
         * @param [length] Message length if known beforehand
         * @returns {metadata.UpdateBroker & metadata.UpdateBroker.$Shape} UpdateBroker
         * @throws {Error} If the payload is not a reader or valid buffer
         * @throws {$protobuf.util.ProtocolError} If required fields are missing
         */
        static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): metadata.UpdateBroker & metadata.UpdateBroker.$Shape;
    }

    namespace UpdateBroker {

        /** Properties of an UpdateBroker. */
        interface $Properties {

            /** UpdateBroker brokerId */
            brokerId?: (number|null);

            /** UpdateBroker incarnation */
            incarnation?: (string|null);

            /** UpdateBroker endpoints */
            endpoints?: (metadata.Endpoints.$Properties|null);

            /** UpdateBroker rack */
            rack?: (string|null);

            /** UpdateBroker removeRack */
            removeRack?: (boolean|null);

            /** UpdateBroker supportedFeatures */
            supportedFeatures?: (metadata.SupportedFeatures.$Properties|null);

            /** UpdateBroker demotion */
            demotion?: (metadata.Demotion.$Properties|null);

            /** UpdateBroker endDemotion */
            endDemotion?: (boolean|null);

            /** Unknown fields preserved while decoding when enabled */
            $unknowns?: Uint8Array[];
        }

        /** Shape of an UpdateBroker. */
        type $Shape = metadata.UpdateBroker.$Properties;
    }

    /** DemotionStage enum. */
    enum DemotionStage {

        /** DEMOTION_STAGE_DEMOTED value */
        DEMOTION_STAGE_DEMOTED = 0,

        /** DEMOTION_STAGE_RECOVERING value */
        DEMOTION_STAGE_RECOVERING = 1
    }

    /** Symptom enum. */
    enum Symptom {

        /** SYMPTOM_DISK value */
        SYMPTOM_DISK = 0,

        /** SYMPTOM_PROCESS value */
        SYMPTOM_PROCESS = 1,

        /** SYMPTOM_NETWORK value */
        SYMPTOM_NETWORK = 2,

        /** SYMPTOM_LINK value */
        SYMPTOM_LINK = 3,

        /** SYMPTOM_OPERATOR value */
        SYMPTOM_OPERATOR = 4
    }

    /**
     * Properties of a Demotion.
     * @deprecated Use metadata.Demotion.$Properties instead.
     */
    interface IDemotion extends metadata.Demotion.$Properties {
    }

    /** Represents a Demotion. */
    class Demotion {

        /**
         * Constructs a new Demotion.
         * @param [properties] Properties to set
         */
        constructor(properties?: metadata.Demotion.$Properties);

        /** Unknown fields preserved while decoding when enabled */
        $unknowns?: Uint8Array[];

        /** Demotion stage. */
        stage: metadata.DemotionStage;

        /** Demotion symptom. */
        symptom: metadata.Symptom;

        /** Demotion peerId. */
        peerId?: (number|null);

        /** Demotion sinceMs. */
        sinceMs: number;

        /**
         * Encodes the specified Demotion message. Does not implicitly {@link metadata.Demotion.verify|verify} messages.
         * @param message Demotion message or plain object to encode
         * @param [writer] Writer to encode to
         * @returns Writer
         */
        static encode(message: metadata.Demotion.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

        /**
         * Decodes a Demotion message from the specified reader or buffer.
         * @param reader Reader or buffer to decode from
         * @param [length] Message length if known beforehand
         * @returns {metadata.Demotion & metadata.Demotion.$Shape} Demotion
         * @throws {Error} If the payload is not a reader or valid buffer
         * @throws {$protobuf.util.ProtocolError} If required fields are missing
         */
        static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): metadata.Demotion & metadata.Demotion.$Shape;
    }

    namespace Demotion {

        /** Properties of a Demotion. */
        interface $Properties {

            /** Demotion stage */
            stage?: (metadata.DemotionStage|null);

            /** Demotion symptom */
            symptom?: (metadata.Symptom|null);

            /** Demotion peerId */
            peerId?: (number|null);

            /** Demotion sinceMs */
            sinceMs?: (number|null);

            /** Unknown fields preserved while decoding when enabled */
            $unknowns?: Uint8Array[];
        }

        /** Shape of a Demotion. */
        type $Shape = metadata.Demotion.$Properties;
    }

    /**
     * Properties of a BrokerIdentity.
     * @deprecated Use metadata.BrokerIdentity.$Properties instead.
     */
    interface IBrokerIdentity extends metadata.BrokerIdentity.$Properties {
    }

    /** Represents a BrokerIdentity. */
    class BrokerIdentity {

        /**
         * Constructs a new BrokerIdentity.
         * @param [properties] Properties to set
         */
        constructor(properties?: metadata.BrokerIdentity.$Properties);

        /** Unknown fields preserved while decoding when enabled */
        $unknowns?: Uint8Array[];

        /** BrokerIdentity brokerId. */
        brokerId: number;

        /** BrokerIdentity incarnation. */
        incarnation: string;

        /**
         * Encodes the specified BrokerIdentity message. Does not implicitly {@link metadata.BrokerIdentity.verify|verify} messages.
         * @param message BrokerIdentity message or plain object to encode
         * @param [writer] Writer to encode to
         * @returns Writer
         */
        static encode(message: metadata.BrokerIdentity.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

        /**
         * Decodes a BrokerIdentity message from the specified reader or buffer.
         * @param reader Reader or buffer to decode from
         * @param [length] Message length if known beforehand
         * @returns {metadata.BrokerIdentity & metadata.BrokerIdentity.$Shape} BrokerIdentity
         * @throws {Error} If the payload is not a reader or valid buffer
         * @throws {$protobuf.util.ProtocolError} If required fields are missing
         */
        static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): metadata.BrokerIdentity & metadata.BrokerIdentity.$Shape;
    }

    namespace BrokerIdentity {

        /** Properties of a BrokerIdentity. */
        interface $Properties {

            /** BrokerIdentity brokerId */
            brokerId?: (number|null);

            /** BrokerIdentity incarnation */
            incarnation?: (string|null);

            /** Unknown fields preserved while decoding when enabled */
            $unknowns?: Uint8Array[];
        }

        /** Shape of a BrokerIdentity. */
        type $Shape = metadata.BrokerIdentity.$Properties;
    }

    /**
     * Properties of an UnregisterBroker.
     * @deprecated Use metadata.UnregisterBroker.$Properties instead.
     */
    interface IUnregisterBroker extends metadata.UnregisterBroker.$Properties {
    }

    /** Represents an UnregisterBroker. */
    class UnregisterBroker {

        /**
         * Constructs a new UnregisterBroker.
         * @param [properties] Properties to set
         */
        constructor(properties?: metadata.UnregisterBroker.$Properties);

        /** Unknown fields preserved while decoding when enabled */
        $unknowns?: Uint8Array[];

        /** UnregisterBroker brokerId. */
        brokerId: number;

        /**
         * Encodes the specified UnregisterBroker message. Does not implicitly {@link metadata.UnregisterBroker.verify|verify} messages.
         * @param message UnregisterBroker message or plain object to encode
         * @param [writer] Writer to encode to
         * @returns Writer
         */
        static encode(message: metadata.UnregisterBroker.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

        /**
         * Decodes an UnregisterBroker message from the specified reader or buffer.
         * @param reader Reader or buffer to decode from
         * @param [length] Message length if known beforehand
         * @returns {metadata.UnregisterBroker & metadata.UnregisterBroker.$Shape} UnregisterBroker
         * @throws {Error} If the payload is not a reader or valid buffer
         * @throws {$protobuf.util.ProtocolError} If required fields are missing
         */
        static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): metadata.UnregisterBroker & metadata.UnregisterBroker.$Shape;
    }

    namespace UnregisterBroker {

        /** Properties of an UnregisterBroker. */
        interface $Properties {

            /** UnregisterBroker brokerId */
            brokerId?: (number|null);

            /** Unknown fields preserved while decoding when enabled */
            $unknowns?: Uint8Array[];
        }

        /** Shape of an UnregisterBroker. */
        type $Shape = metadata.UnregisterBroker.$Properties;
    }

    /**
     * Properties of a CreateTopic.
     * @deprecated Use metadata.CreateTopic.$Properties instead.
     */
    interface ICreateTopic extends metadata.CreateTopic.$Properties {
    }

    /** Represents a CreateTopic. */
    class CreateTopic {

        /**
         * Constructs a new CreateTopic.
         * @param [properties] Properties to set
         */
        constructor(properties?: metadata.CreateTopic.$Properties);

        /** Unknown fields preserved while decoding when enabled */
        $unknowns?: Uint8Array[];

        /** CreateTopic name. */
        name: string;

        /** CreateTopic topicId. */
        topicId: string;

        /** CreateTopic automatic. */
        automatic?: (metadata.AutomaticPlacement.$Properties|null);

        /** CreateTopic explicit. */
        explicit?: (metadata.Assignment.$Properties|null);

        /** CreateTopic configs. */
        configs?: (metadata.ConfigEntries.$Properties|null);

        /** CreateTopic placement. */
        placement?: ("automatic"|"explicit");

        /**
         * Encodes the specified CreateTopic message. Does not implicitly {@link metadata.CreateTopic.verify|verify} messages.
         * @param message CreateTopic message or plain object to encode
         * @param [writer] Writer to encode to
         * @returns Writer
         */
        static encode(message: metadata.CreateTopic.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

        /**
         * Decodes a CreateTopic message from the specified reader or buffer.
         * @param reader Reader or buffer to decode from
         * @param [length] Message length if known beforehand
         * @returns {metadata.CreateTopic & metadata.CreateTopic.$Shape} CreateTopic
         * @throws {Error} If the payload is not a reader or valid buffer
         * @throws {$protobuf.util.ProtocolError} If required fields are missing
         */
        static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): metadata.CreateTopic & metadata.CreateTopic.$Shape;
    }

    namespace CreateTopic {

        /** Properties of a CreateTopic. */
        interface $Properties {

            /** CreateTopic name */
            name?: (string|null);

            /** CreateTopic topicId */
            topicId?: (string|null);

            /** CreateTopic automatic */
            automatic?: (metadata.AutomaticPlacement.$Properties|null);

            /** CreateTopic explicit */
            explicit?: (metadata.Assignment.$Properties|null);

            /** CreateTopic configs */
            configs?: (metadata.ConfigEntries.$Properties|null);

            /** CreateTopic placement */
            placement?: ("automatic"|"explicit");

            /** Unknown fields preserved while decoding when enabled */
            $unknowns?: Uint8Array[];
        }

        /** Narrowed shape of a CreateTopic. */
        type $Shape = {
          name?: string|null;
          topicId?: string|null;
          automatic?: metadata.AutomaticPlacement.$Shape|null;
          explicit?: metadata.Assignment.$Shape|null;
          configs?: metadata.ConfigEntries.$Shape|null;
          $unknowns?: Uint8Array[];
        } & (
          ({ placement?: undefined; automatic?: null; explicit?: null }|{ placement?: "automatic"; automatic: metadata.AutomaticPlacement.$Shape; explicit?: null }|{ placement?: "explicit"; automatic?: null; explicit: metadata.Assignment.$Shape })
        );
    }

    /**
     * Properties of an AutomaticPlacement.
     * @deprecated Use metadata.AutomaticPlacement.$Properties instead.
     */
    interface IAutomaticPlacement extends metadata.AutomaticPlacement.$Properties {
    }

    /** Represents an AutomaticPlacement. */
    class AutomaticPlacement {

        /**
         * Constructs a new AutomaticPlacement.
         * @param [properties] Properties to set
         */
        constructor(properties?: metadata.AutomaticPlacement.$Properties);

        /** Unknown fields preserved while decoding when enabled */
        $unknowns?: Uint8Array[];

        /** AutomaticPlacement partitionCount. */
        partitionCount: number;

        /** AutomaticPlacement replicationFactor. */
        replicationFactor: number;

        /**
         * Encodes the specified AutomaticPlacement message. Does not implicitly {@link metadata.AutomaticPlacement.verify|verify} messages.
         * @param message AutomaticPlacement message or plain object to encode
         * @param [writer] Writer to encode to
         * @returns Writer
         */
        static encode(message: metadata.AutomaticPlacement.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

        /**
         * Decodes an AutomaticPlacement message from the specified reader or buffer.
         * @param reader Reader or buffer to decode from
         * @param [length] Message length if known beforehand
         * @returns {metadata.AutomaticPlacement & metadata.AutomaticPlacement.$Shape} AutomaticPlacement
         * @throws {Error} If the payload is not a reader or valid buffer
         * @throws {$protobuf.util.ProtocolError} If required fields are missing
         */
        static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): metadata.AutomaticPlacement & metadata.AutomaticPlacement.$Shape;
    }

    namespace AutomaticPlacement {

        /** Properties of an AutomaticPlacement. */
        interface $Properties {

            /** AutomaticPlacement partitionCount */
            partitionCount?: (number|null);

            /** AutomaticPlacement replicationFactor */
            replicationFactor?: (number|null);

            /** Unknown fields preserved while decoding when enabled */
            $unknowns?: Uint8Array[];
        }

        /** Shape of an AutomaticPlacement. */
        type $Shape = metadata.AutomaticPlacement.$Properties;
    }

    /**
     * Properties of a ConfigEntries.
     * @deprecated Use metadata.ConfigEntries.$Properties instead.
     */
    interface IConfigEntries extends metadata.ConfigEntries.$Properties {
    }

    /** Represents a ConfigEntries. */
    class ConfigEntries {

        /**
         * Constructs a new ConfigEntries.
         * @param [properties] Properties to set
         */
        constructor(properties?: metadata.ConfigEntries.$Properties);

        /** Unknown fields preserved while decoding when enabled */
        $unknowns?: Uint8Array[];

        /** ConfigEntries entries. */
        entries: metadata.ConfigEntry.$Properties[];

        /**
         * Encodes the specified ConfigEntries message. Does not implicitly {@link metadata.ConfigEntries.verify|verify} messages.
         * @param message ConfigEntries message or plain object to encode
         * @param [writer] Writer to encode to
         * @returns Writer
         */
        static encode(message: metadata.ConfigEntries.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

        /**
         * Decodes a ConfigEntries message from the specified reader or buffer.
         * @param reader Reader or buffer to decode from
         * @param [length] Message length if known beforehand
         * @returns {metadata.ConfigEntries & metadata.ConfigEntries.$Shape} ConfigEntries
         * @throws {Error} If the payload is not a reader or valid buffer
         * @throws {$protobuf.util.ProtocolError} If required fields are missing
         */
        static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): metadata.ConfigEntries & metadata.ConfigEntries.$Shape;
    }

    namespace ConfigEntries {

        /** Properties of a ConfigEntries. */
        interface $Properties {

            /** ConfigEntries entries */
            entries?: (metadata.ConfigEntry.$Properties[]|null);

            /** Unknown fields preserved while decoding when enabled */
            $unknowns?: Uint8Array[];
        }

        /** Shape of a ConfigEntries. */
        type $Shape = metadata.ConfigEntries.$Properties;
    }

    /**
     * Properties of a DeleteTopic.
     * @deprecated Use metadata.DeleteTopic.$Properties instead.
     */
    interface IDeleteTopic extends metadata.DeleteTopic.$Properties {
    }

    /** Represents a DeleteTopic. */
    class DeleteTopic {

        /**
         * Constructs a new DeleteTopic.
         * @param [properties] Properties to set
         */
        constructor(properties?: metadata.DeleteTopic.$Properties);

        /** Unknown fields preserved while decoding when enabled */
        $unknowns?: Uint8Array[];

        /** DeleteTopic name. */
        name: string;

        /** DeleteTopic topicId. */
        topicId?: (string|null);

        /**
         * Encodes the specified DeleteTopic message. Does not implicitly {@link metadata.DeleteTopic.verify|verify} messages.
         * @param message DeleteTopic message or plain object to encode
         * @param [writer] Writer to encode to
         * @returns Writer
         */
        static encode(message: metadata.DeleteTopic.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

        /**
         * Decodes a DeleteTopic message from the specified reader or buffer.
         * @param reader Reader or buffer to decode from
         * @param [length] Message length if known beforehand
         * @returns {metadata.DeleteTopic & metadata.DeleteTopic.$Shape} DeleteTopic
         * @throws {Error} If the payload is not a reader or valid buffer
         * @throws {$protobuf.util.ProtocolError} If required fields are missing
         */
        static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): metadata.DeleteTopic & metadata.DeleteTopic.$Shape;
    }

    namespace DeleteTopic {

        /** Properties of a DeleteTopic. */
        interface $Properties {

            /** DeleteTopic name */
            name?: (string|null);

            /** DeleteTopic topicId */
            topicId?: (string|null);

            /** Unknown fields preserved while decoding when enabled */
            $unknowns?: Uint8Array[];
        }

        /** Shape of a DeleteTopic. */
        type $Shape = metadata.DeleteTopic.$Properties;
    }

    /** ConfigOperation enum. */
    enum ConfigOperation {

        /** SET value */
        SET = 0,

        /** DELETE value */
        DELETE = 1,

        /** APPEND value */
        APPEND = 2,

        /** SUBTRACT value */
        SUBTRACT = 3
    }

    /**
     * Properties of a ConfigChange.
     * @deprecated Use metadata.ConfigChange.$Properties instead.
     */
    interface IConfigChange extends metadata.ConfigChange.$Properties {
    }

    /** Represents a ConfigChange. */
    class ConfigChange {

        /**
         * Constructs a new ConfigChange.
         * @param [properties] Properties to set
         */
        constructor(properties?: metadata.ConfigChange.$Properties);

        /** Unknown fields preserved while decoding when enabled */
        $unknowns?: Uint8Array[];

        /** ConfigChange operation. */
        operation: metadata.ConfigOperation;

        /** ConfigChange key. */
        key: string;

        /** ConfigChange value. */
        value: string;

        /**
         * Encodes the specified ConfigChange message. Does not implicitly {@link metadata.ConfigChange.verify|verify} messages.
         * @param message ConfigChange message or plain object to encode
         * @param [writer] Writer to encode to
         * @returns Writer
         */
        static encode(message: metadata.ConfigChange.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

        /**
         * Decodes a ConfigChange message from the specified reader or buffer.
         * @param reader Reader or buffer to decode from
         * @param [length] Message length if known beforehand
         * @returns {metadata.ConfigChange & metadata.ConfigChange.$Shape} ConfigChange
         * @throws {Error} If the payload is not a reader or valid buffer
         * @throws {$protobuf.util.ProtocolError} If required fields are missing
         */
        static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): metadata.ConfigChange & metadata.ConfigChange.$Shape;
    }

    namespace ConfigChange {

        /** Properties of a ConfigChange. */
        interface $Properties {

            /** ConfigChange operation */
            operation?: (metadata.ConfigOperation|null);

            /** ConfigChange key */
            key?: (string|null);

            /** ConfigChange value */
            value?: (string|null);

            /** Unknown fields preserved while decoding when enabled */
            $unknowns?: Uint8Array[];
        }

        /** Shape of a ConfigChange. */
        type $Shape = metadata.ConfigChange.$Properties;
    }

    /**
     * Properties of a ConfigureTopic.
     * @deprecated Use metadata.ConfigureTopic.$Properties instead.
     */
    interface IConfigureTopic extends metadata.ConfigureTopic.$Properties {
    }

    /** Represents a ConfigureTopic. */
    class ConfigureTopic {

        /**
         * Constructs a new ConfigureTopic.
         * @param [properties] Properties to set
         */
        constructor(properties?: metadata.ConfigureTopic.$Properties);

        /** Unknown fields preserved while decoding when enabled */
        $unknowns?: Uint8Array[];

        /** ConfigureTopic name. */
        name: string;

        /** ConfigureTopic replace. */
        replace?: (boolean|null);

        /** ConfigureTopic changes. */
        changes: metadata.ConfigChange.$Properties[];

        /** ConfigureTopic expected. */
        expected?: (metadata.ConfigEntries.$Properties|null);

        /**
         * Encodes the specified ConfigureTopic message. Does not implicitly {@link metadata.ConfigureTopic.verify|verify} messages.
         * @param message ConfigureTopic message or plain object to encode
         * @param [writer] Writer to encode to
         * @returns Writer
         */
        static encode(message: metadata.ConfigureTopic.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

        /**
         * Decodes a ConfigureTopic message from the specified reader or buffer.
         * @param reader Reader or buffer to decode from
         * @param [length] Message length if known beforehand
         * @returns {metadata.ConfigureTopic & metadata.ConfigureTopic.$Shape} ConfigureTopic
         * @throws {Error} If the payload is not a reader or valid buffer
         * @throws {$protobuf.util.ProtocolError} If required fields are missing
         */
        static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): metadata.ConfigureTopic & metadata.ConfigureTopic.$Shape;
    }

    namespace ConfigureTopic {

        /** Properties of a ConfigureTopic. */
        interface $Properties {

            /** ConfigureTopic name */
            name?: (string|null);

            /** ConfigureTopic replace */
            replace?: (boolean|null);

            /** ConfigureTopic changes */
            changes?: (metadata.ConfigChange.$Properties[]|null);

            /** ConfigureTopic expected */
            expected?: (metadata.ConfigEntries.$Properties|null);

            /** Unknown fields preserved while decoding when enabled */
            $unknowns?: Uint8Array[];
        }

        /** Shape of a ConfigureTopic. */
        type $Shape = metadata.ConfigureTopic.$Properties;
    }

    /**
     * Properties of a ConfigureBroker.
     * @deprecated Use metadata.ConfigureBroker.$Properties instead.
     */
    interface IConfigureBroker extends metadata.ConfigureBroker.$Properties {
    }

    /** Represents a ConfigureBroker. */
    class ConfigureBroker {

        /**
         * Constructs a new ConfigureBroker.
         * @param [properties] Properties to set
         */
        constructor(properties?: metadata.ConfigureBroker.$Properties);

        /** Unknown fields preserved while decoding when enabled */
        $unknowns?: Uint8Array[];

        /** ConfigureBroker brokerId. */
        brokerId?: (number|null);

        /** ConfigureBroker replace. */
        replace?: (boolean|null);

        /** ConfigureBroker changes. */
        changes: metadata.ConfigChange.$Properties[];

        /**
         * Encodes the specified ConfigureBroker message. Does not implicitly {@link metadata.ConfigureBroker.verify|verify} messages.
         * @param message ConfigureBroker message or plain object to encode
         * @param [writer] Writer to encode to
         * @returns Writer
         */
        static encode(message: metadata.ConfigureBroker.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

        /**
         * Decodes a ConfigureBroker message from the specified reader or buffer.
         * @param reader Reader or buffer to decode from
         * @param [length] Message length if known beforehand
         * @returns {metadata.ConfigureBroker & metadata.ConfigureBroker.$Shape} ConfigureBroker
         * @throws {Error} If the payload is not a reader or valid buffer
         * @throws {$protobuf.util.ProtocolError} If required fields are missing
         */
        static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): metadata.ConfigureBroker & metadata.ConfigureBroker.$Shape;
    }

    namespace ConfigureBroker {

        /** Properties of a ConfigureBroker. */
        interface $Properties {

            /** ConfigureBroker brokerId */
            brokerId?: (number|null);

            /** ConfigureBroker replace */
            replace?: (boolean|null);

            /** ConfigureBroker changes */
            changes?: (metadata.ConfigChange.$Properties[]|null);

            /** Unknown fields preserved while decoding when enabled */
            $unknowns?: Uint8Array[];
        }

        /** Shape of a ConfigureBroker. */
        type $Shape = metadata.ConfigureBroker.$Properties;
    }

    /** ConfiguredKind enum. */
    enum ConfiguredKind {

        /** GROUP value */
        GROUP = 0,

        /** CLIENT_METRICS value */
        CLIENT_METRICS = 1,

        /** MIRROR value */
        MIRROR = 2
    }

    /**
     * Properties of a ConfigureResource.
     * @deprecated Use metadata.ConfigureResource.$Properties instead.
     */
    interface IConfigureResource extends metadata.ConfigureResource.$Properties {
    }

    /** Represents a ConfigureResource. */
    class ConfigureResource {

        /**
         * Constructs a new ConfigureResource.
         * @param [properties] Properties to set
         */
        constructor(properties?: metadata.ConfigureResource.$Properties);

        /** Unknown fields preserved while decoding when enabled */
        $unknowns?: Uint8Array[];

        /** ConfigureResource resource. */
        resource: metadata.ConfiguredKind;

        /** ConfigureResource name. */
        name: string;

        /** ConfigureResource replace. */
        replace?: (boolean|null);

        /** ConfigureResource changes. */
        changes: metadata.ConfigChange.$Properties[];

        /** ConfigureResource expected. */
        expected?: (metadata.ConfigEntries.$Properties|null);

        /**
         * Encodes the specified ConfigureResource message. Does not implicitly {@link metadata.ConfigureResource.verify|verify} messages.
         * @param message ConfigureResource message or plain object to encode
         * @param [writer] Writer to encode to
         * @returns Writer
         */
        static encode(message: metadata.ConfigureResource.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

        /**
         * Decodes a ConfigureResource message from the specified reader or buffer.
         * @param reader Reader or buffer to decode from
         * @param [length] Message length if known beforehand
         * @returns {metadata.ConfigureResource & metadata.ConfigureResource.$Shape} ConfigureResource
         * @throws {Error} If the payload is not a reader or valid buffer
         * @throws {$protobuf.util.ProtocolError} If required fields are missing
         */
        static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): metadata.ConfigureResource & metadata.ConfigureResource.$Shape;
    }

    namespace ConfigureResource {

        /** Properties of a ConfigureResource. */
        interface $Properties {

            /** ConfigureResource resource */
            resource?: (metadata.ConfiguredKind|null);

            /** ConfigureResource name */
            name?: (string|null);

            /** ConfigureResource replace */
            replace?: (boolean|null);

            /** ConfigureResource changes */
            changes?: (metadata.ConfigChange.$Properties[]|null);

            /** ConfigureResource expected */
            expected?: (metadata.ConfigEntries.$Properties|null);

            /** Unknown fields preserved while decoding when enabled */
            $unknowns?: Uint8Array[];
        }

        /** Shape of a ConfigureResource. */
        type $Shape = metadata.ConfigureResource.$Properties;
    }

    /**
     * Properties of an AddPartitions.
     * @deprecated Use metadata.AddPartitions.$Properties instead.
     */
    interface IAddPartitions extends metadata.AddPartitions.$Properties {
    }

    /** Represents an AddPartitions. */
    class AddPartitions {

        /**
         * Constructs a new AddPartitions.
         * @param [properties] Properties to set
         */
        constructor(properties?: metadata.AddPartitions.$Properties);

        /** Unknown fields preserved while decoding when enabled */
        $unknowns?: Uint8Array[];

        /** AddPartitions name. */
        name: string;

        /** AddPartitions totalCount. */
        totalCount: number;

        /** AddPartitions replicas. */
        replicas?: (metadata.Assignment.$Properties|null);

        /**
         * Encodes the specified AddPartitions message. Does not implicitly {@link metadata.AddPartitions.verify|verify} messages.
         * @param message AddPartitions message or plain object to encode
         * @param [writer] Writer to encode to
         * @returns Writer
         */
        static encode(message: metadata.AddPartitions.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

        /**
         * Decodes an AddPartitions message from the specified reader or buffer.
         * @param reader Reader or buffer to decode from
         * @param [length] Message length if known beforehand
         * @returns {metadata.AddPartitions & metadata.AddPartitions.$Shape} AddPartitions
         * @throws {Error} If the payload is not a reader or valid buffer
         * @throws {$protobuf.util.ProtocolError} If required fields are missing
         */
        static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): metadata.AddPartitions & metadata.AddPartitions.$Shape;
    }

    namespace AddPartitions {

        /** Properties of an AddPartitions. */
        interface $Properties {

            /** AddPartitions name */
            name?: (string|null);

            /** AddPartitions totalCount */
            totalCount?: (number|null);

            /** AddPartitions replicas */
            replicas?: (metadata.Assignment.$Properties|null);

            /** Unknown fields preserved while decoding when enabled */
            $unknowns?: Uint8Array[];
        }

        /** Shape of an AddPartitions. */
        type $Shape = metadata.AddPartitions.$Properties;
    }

    /**
     * Properties of an IsrMember.
     * @deprecated Use metadata.IsrMember.$Properties instead.
     */
    interface IIsrMember extends metadata.IsrMember.$Properties {
    }

    /** Represents an IsrMember. */
    class IsrMember {

        /**
         * Constructs a new IsrMember.
         * @param [properties] Properties to set
         */
        constructor(properties?: metadata.IsrMember.$Properties);

        /** Unknown fields preserved while decoding when enabled */
        $unknowns?: Uint8Array[];

        /** IsrMember brokerId. */
        brokerId: number;

        /** IsrMember incarnation. */
        incarnation?: (string|null);

        /**
         * Encodes the specified IsrMember message. Does not implicitly {@link metadata.IsrMember.verify|verify} messages.
         * @param message IsrMember message or plain object to encode
         * @param [writer] Writer to encode to
         * @returns Writer
         */
        static encode(message: metadata.IsrMember.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

        /**
         * Decodes an IsrMember message from the specified reader or buffer.
         * @param reader Reader or buffer to decode from
         * @param [length] Message length if known beforehand
         * @returns {metadata.IsrMember & metadata.IsrMember.$Shape} IsrMember
         * @throws {Error} If the payload is not a reader or valid buffer
         * @throws {$protobuf.util.ProtocolError} If required fields are missing
         */
        static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): metadata.IsrMember & metadata.IsrMember.$Shape;
    }

    namespace IsrMember {

        /** Properties of an IsrMember. */
        interface $Properties {

            /** IsrMember brokerId */
            brokerId?: (number|null);

            /** IsrMember incarnation */
            incarnation?: (string|null);

            /** Unknown fields preserved while decoding when enabled */
            $unknowns?: Uint8Array[];
        }

        /** Shape of an IsrMember. */
        type $Shape = metadata.IsrMember.$Properties;
    }

    /**
     * Properties of an Isr.
     * @deprecated Use metadata.Isr.$Properties instead.
     */
    interface IIsr extends metadata.Isr.$Properties {
    }

    /** Represents an Isr. */
    class Isr {

        /**
         * Constructs a new Isr.
         * @param [properties] Properties to set
         */
        constructor(properties?: metadata.Isr.$Properties);

        /** Unknown fields preserved while decoding when enabled */
        $unknowns?: Uint8Array[];

        /** Isr members. */
        members: metadata.IsrMember.$Properties[];

        /**
         * Encodes the specified Isr message. Does not implicitly {@link metadata.Isr.verify|verify} messages.
         * @param message Isr message or plain object to encode
         * @param [writer] Writer to encode to
         * @returns Writer
         */
        static encode(message: metadata.Isr.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

        /**
         * Decodes an Isr message from the specified reader or buffer.
         * @param reader Reader or buffer to decode from
         * @param [length] Message length if known beforehand
         * @returns {metadata.Isr & metadata.Isr.$Shape} Isr
         * @throws {Error} If the payload is not a reader or valid buffer
         * @throws {$protobuf.util.ProtocolError} If required fields are missing
         */
        static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): metadata.Isr & metadata.Isr.$Shape;
    }

    namespace Isr {

        /** Properties of an Isr. */
        interface $Properties {

            /** Isr members */
            members?: (metadata.IsrMember.$Properties[]|null);

            /** Unknown fields preserved while decoding when enabled */
            $unknowns?: Uint8Array[];
        }

        /** Shape of an Isr. */
        type $Shape = metadata.Isr.$Properties;
    }

    /**
     * Properties of a ChangePartition.
     * @deprecated Use metadata.ChangePartition.$Properties instead.
     */
    interface IChangePartition extends metadata.ChangePartition.$Properties {
    }

    /** Represents a ChangePartition. */
    class ChangePartition {

        /**
         * Constructs a new ChangePartition.
         * @param [properties] Properties to set
         */
        constructor(properties?: metadata.ChangePartition.$Properties);

        /** Unknown fields preserved while decoding when enabled */
        $unknowns?: Uint8Array[];

        /** ChangePartition name. */
        name: string;

        /** ChangePartition partition. */
        partition: number;

        /** ChangePartition partitionEpoch. */
        partitionEpoch: number;

        /** ChangePartition leaderEpoch. */
        leaderEpoch?: (number|null);

        /** ChangePartition isr. */
        isr?: (metadata.Isr.$Properties|null);

        /** ChangePartition leader. */
        leader?: (number|null);

        /** ChangePartition replicas. */
        replicas?: (metadata.Replicas.$Properties|null);

        /** ChangePartition startOffset. */
        startOffset?: (number|null);

        /**
         * Encodes the specified ChangePartition message. Does not implicitly {@link metadata.ChangePartition.verify|verify} messages.
         * @param message ChangePartition message or plain object to encode
         * @param [writer] Writer to encode to
         * @returns Writer
         */
        static encode(message: metadata.ChangePartition.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

        /**
         * Decodes a ChangePartition message from the specified reader or buffer.
         * @param reader Reader or buffer to decode from
         * @param [length] Message length if known beforehand
         * @returns {metadata.ChangePartition & metadata.ChangePartition.$Shape} ChangePartition
         * @throws {Error} If the payload is not a reader or valid buffer
         * @throws {$protobuf.util.ProtocolError} If required fields are missing
         */
        static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): metadata.ChangePartition & metadata.ChangePartition.$Shape;
    }

    namespace ChangePartition {

        /** Properties of a ChangePartition. */
        interface $Properties {

            /** ChangePartition name */
            name?: (string|null);

            /** ChangePartition partition */
            partition?: (number|null);

            /** ChangePartition partitionEpoch */
            partitionEpoch?: (number|null);

            /** ChangePartition leaderEpoch */
            leaderEpoch?: (number|null);

            /** ChangePartition isr */
            isr?: (metadata.Isr.$Properties|null);

            /** ChangePartition leader */
            leader?: (number|null);

            /** ChangePartition replicas */
            replicas?: (metadata.Replicas.$Properties|null);

            /** ChangePartition startOffset */
            startOffset?: (number|null);

            /** Unknown fields preserved while decoding when enabled */
            $unknowns?: Uint8Array[];
        }

        /** Shape of a ChangePartition. */
        type $Shape = metadata.ChangePartition.$Properties;
    }

    /**
     * Properties of a TopicPartitions.
     * @deprecated Use metadata.TopicPartitions.$Properties instead.
     */
    interface ITopicPartitions extends metadata.TopicPartitions.$Properties {
    }

    /** Represents a TopicPartitions. */
    class TopicPartitions {

        /**
         * Constructs a new TopicPartitions.
         * @param [properties] Properties to set
         */
        constructor(properties?: metadata.TopicPartitions.$Properties);

        /** Unknown fields preserved while decoding when enabled */
        $unknowns?: Uint8Array[];

        /** TopicPartitions partitions. */
        partitions: metadata.TopicPartition.$Properties[];

        /**
         * Encodes the specified TopicPartitions message. Does not implicitly {@link metadata.TopicPartitions.verify|verify} messages.
         * @param message TopicPartitions message or plain object to encode
         * @param [writer] Writer to encode to
         * @returns Writer
         */
        static encode(message: metadata.TopicPartitions.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

        /**
         * Decodes a TopicPartitions message from the specified reader or buffer.
         * @param reader Reader or buffer to decode from
         * @param [length] Message length if known beforehand
         * @returns {metadata.TopicPartitions & metadata.TopicPartitions.$Shape} TopicPartitions
         * @throws {Error} If the payload is not a reader or valid buffer
         * @throws {$protobuf.util.ProtocolError} If required fields are missing
         */
        static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): metadata.TopicPartitions & metadata.TopicPartitions.$Shape;
    }

    namespace TopicPartitions {

        /** Properties of a TopicPartitions. */
        interface $Properties {

            /** TopicPartitions partitions */
            partitions?: (metadata.TopicPartition.$Properties[]|null);

            /** Unknown fields preserved while decoding when enabled */
            $unknowns?: Uint8Array[];
        }

        /** Shape of a TopicPartitions. */
        type $Shape = metadata.TopicPartitions.$Properties;
    }

    /**
     * Properties of an ElectPreferredLeaders.
     * @deprecated Use metadata.ElectPreferredLeaders.$Properties instead.
     */
    interface IElectPreferredLeaders extends metadata.ElectPreferredLeaders.$Properties {
    }

    /** Represents an ElectPreferredLeaders. */
    class ElectPreferredLeaders {

        /**
         * Constructs a new ElectPreferredLeaders.
         * @param [properties] Properties to set
         */
        constructor(properties?: metadata.ElectPreferredLeaders.$Properties);

        /** Unknown fields preserved while decoding when enabled */
        $unknowns?: Uint8Array[];

        /** ElectPreferredLeaders partitions. */
        partitions?: (metadata.TopicPartitions.$Properties|null);

        /**
         * Encodes the specified ElectPreferredLeaders message. Does not implicitly {@link metadata.ElectPreferredLeaders.verify|verify} messages.
         * @param message ElectPreferredLeaders message or plain object to encode
         * @param [writer] Writer to encode to
         * @returns Writer
         */
        static encode(message: metadata.ElectPreferredLeaders.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

        /**
         * Decodes an ElectPreferredLeaders message from the specified reader or buffer.
         * @param reader Reader or buffer to decode from
         * @param [length] Message length if known beforehand
         * @returns {metadata.ElectPreferredLeaders & metadata.ElectPreferredLeaders.$Shape} ElectPreferredLeaders
         * @throws {Error} If the payload is not a reader or valid buffer
         * @throws {$protobuf.util.ProtocolError} If required fields are missing
         */
        static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): metadata.ElectPreferredLeaders & metadata.ElectPreferredLeaders.$Shape;
    }

    namespace ElectPreferredLeaders {

        /** Properties of an ElectPreferredLeaders. */
        interface $Properties {

            /** ElectPreferredLeaders partitions */
            partitions?: (metadata.TopicPartitions.$Properties|null);

            /** Unknown fields preserved while decoding when enabled */
            $unknowns?: Uint8Array[];
        }

        /** Shape of an ElectPreferredLeaders. */
        type $Shape = metadata.ElectPreferredLeaders.$Properties;
    }

    /**
     * Properties of an UncleanElection.
     * @deprecated Use metadata.UncleanElection.$Properties instead.
     */
    interface IUncleanElection extends metadata.UncleanElection.$Properties {
    }

    /** Represents an UncleanElection. */
    class UncleanElection {

        /**
         * Constructs a new UncleanElection.
         * @param [properties] Properties to set
         */
        constructor(properties?: metadata.UncleanElection.$Properties);

        /** Unknown fields preserved while decoding when enabled */
        $unknowns?: Uint8Array[];

        /** UncleanElection name. */
        name: string;

        /** UncleanElection partition. */
        partition: number;

        /** UncleanElection leader. */
        leader?: (number|null);

        /**
         * Encodes the specified UncleanElection message. Does not implicitly {@link metadata.UncleanElection.verify|verify} messages.
         * @param message UncleanElection message or plain object to encode
         * @param [writer] Writer to encode to
         * @returns Writer
         */
        static encode(message: metadata.UncleanElection.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

        /**
         * Decodes an UncleanElection message from the specified reader or buffer.
         * @param reader Reader or buffer to decode from
         * @param [length] Message length if known beforehand
         * @returns {metadata.UncleanElection & metadata.UncleanElection.$Shape} UncleanElection
         * @throws {Error} If the payload is not a reader or valid buffer
         * @throws {$protobuf.util.ProtocolError} If required fields are missing
         */
        static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): metadata.UncleanElection & metadata.UncleanElection.$Shape;
    }

    namespace UncleanElection {

        /** Properties of an UncleanElection. */
        interface $Properties {

            /** UncleanElection name */
            name?: (string|null);

            /** UncleanElection partition */
            partition?: (number|null);

            /** UncleanElection leader */
            leader?: (number|null);

            /** Unknown fields preserved while decoding when enabled */
            $unknowns?: Uint8Array[];
        }

        /** Shape of an UncleanElection. */
        type $Shape = metadata.UncleanElection.$Properties;
    }

    /**
     * Properties of an ElectUncleanLeaders.
     * @deprecated Use metadata.ElectUncleanLeaders.$Properties instead.
     */
    interface IElectUncleanLeaders extends metadata.ElectUncleanLeaders.$Properties {
    }

    /** Represents an ElectUncleanLeaders. */
    class ElectUncleanLeaders {

        /**
         * Constructs a new ElectUncleanLeaders.
         * @param [properties] Properties to set
         */
        constructor(properties?: metadata.ElectUncleanLeaders.$Properties);

        /** Unknown fields preserved while decoding when enabled */
        $unknowns?: Uint8Array[];

        /** ElectUncleanLeaders partitions. */
        partitions: metadata.UncleanElection.$Properties[];

        /**
         * Encodes the specified ElectUncleanLeaders message. Does not implicitly {@link metadata.ElectUncleanLeaders.verify|verify} messages.
         * @param message ElectUncleanLeaders message or plain object to encode
         * @param [writer] Writer to encode to
         * @returns Writer
         */
        static encode(message: metadata.ElectUncleanLeaders.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

        /**
         * Decodes an ElectUncleanLeaders message from the specified reader or buffer.
         * @param reader Reader or buffer to decode from
         * @param [length] Message length if known beforehand
         * @returns {metadata.ElectUncleanLeaders & metadata.ElectUncleanLeaders.$Shape} ElectUncleanLeaders
         * @throws {Error} If the payload is not a reader or valid buffer
         * @throws {$protobuf.util.ProtocolError} If required fields are missing
         */
        static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): metadata.ElectUncleanLeaders & metadata.ElectUncleanLeaders.$Shape;
    }

    namespace ElectUncleanLeaders {

        /** Properties of an ElectUncleanLeaders. */
        interface $Properties {

            /** ElectUncleanLeaders partitions */
            partitions?: (metadata.UncleanElection.$Properties[]|null);

            /** Unknown fields preserved while decoding when enabled */
            $unknowns?: Uint8Array[];
        }

        /** Shape of an ElectUncleanLeaders. */
        type $Shape = metadata.ElectUncleanLeaders.$Properties;
    }

    /** LostRecords enum. */
    enum LostRecords {

        /** TAIL value */
        TAIL = 0,

        /** EVERYTHING value */
        EVERYTHING = 1
    }

    /**
     * Properties of a LostPartition.
     * @deprecated Use metadata.LostPartition.$Properties instead.
     */
    interface ILostPartition extends metadata.LostPartition.$Properties {
    }

    /** Represents a LostPartition. */
    class LostPartition {

        /**
         * Constructs a new LostPartition.
         * @param [properties] Properties to set
         */
        constructor(properties?: metadata.LostPartition.$Properties);

        /** Unknown fields preserved while decoding when enabled */
        $unknowns?: Uint8Array[];

        /** LostPartition name. */
        name: string;

        /** LostPartition partition. */
        partition: number;

        /** LostPartition topicId. */
        topicId?: (string|null);

        /** LostPartition lacks. */
        lacks: metadata.LostRecords;

        /**
         * Encodes the specified LostPartition message. Does not implicitly {@link metadata.LostPartition.verify|verify} messages.
         * @param message LostPartition message or plain object to encode
         * @param [writer] Writer to encode to
         * @returns Writer
         */
        static encode(message: metadata.LostPartition.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

        /**
         * Decodes a LostPartition message from the specified reader or buffer.
         * @param reader Reader or buffer to decode from
         * @param [length] Message length if known beforehand
         * @returns {metadata.LostPartition & metadata.LostPartition.$Shape} LostPartition
         * @throws {Error} If the payload is not a reader or valid buffer
         * @throws {$protobuf.util.ProtocolError} If required fields are missing
         */
        static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): metadata.LostPartition & metadata.LostPartition.$Shape;
    }

    namespace LostPartition {

        /** Properties of a LostPartition. */
        interface $Properties {

            /** LostPartition name */
            name?: (string|null);

            /** LostPartition partition */
            partition?: (number|null);

            /** LostPartition topicId */
            topicId?: (string|null);

            /** LostPartition lacks */
            lacks?: (metadata.LostRecords|null);

            /** Unknown fields preserved while decoding when enabled */
            $unknowns?: Uint8Array[];
        }

        /** Shape of a LostPartition. */
        type $Shape = metadata.LostPartition.$Properties;
    }

    /**
     * Properties of a ReportLostReplicas.
     * @deprecated Use metadata.ReportLostReplicas.$Properties instead.
     */
    interface IReportLostReplicas extends metadata.ReportLostReplicas.$Properties {
    }

    /** Represents a ReportLostReplicas. */
    class ReportLostReplicas {

        /**
         * Constructs a new ReportLostReplicas.
         * @param [properties] Properties to set
         */
        constructor(properties?: metadata.ReportLostReplicas.$Properties);

        /** Unknown fields preserved while decoding when enabled */
        $unknowns?: Uint8Array[];

        /** ReportLostReplicas brokerId. */
        brokerId: number;

        /** ReportLostReplicas incarnation. */
        incarnation: string;

        /** ReportLostReplicas partitions. */
        partitions: metadata.LostPartition.$Properties[];

        /**
         * Encodes the specified ReportLostReplicas message. Does not implicitly {@link metadata.ReportLostReplicas.verify|verify} messages.
         * @param message ReportLostReplicas message or plain object to encode
         * @param [writer] Writer to encode to
         * @returns Writer
         */
        static encode(message: metadata.ReportLostReplicas.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

        /**
         * Decodes a ReportLostReplicas message from the specified reader or buffer.
         * @param reader Reader or buffer to decode from
         * @param [length] Message length if known beforehand
         * @returns {metadata.ReportLostReplicas & metadata.ReportLostReplicas.$Shape} ReportLostReplicas
         * @throws {Error} If the payload is not a reader or valid buffer
         * @throws {$protobuf.util.ProtocolError} If required fields are missing
         */
        static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): metadata.ReportLostReplicas & metadata.ReportLostReplicas.$Shape;
    }

    namespace ReportLostReplicas {

        /** Properties of a ReportLostReplicas. */
        interface $Properties {

            /** ReportLostReplicas brokerId */
            brokerId?: (number|null);

            /** ReportLostReplicas incarnation */
            incarnation?: (string|null);

            /** ReportLostReplicas partitions */
            partitions?: (metadata.LostPartition.$Properties[]|null);

            /** Unknown fields preserved while decoding when enabled */
            $unknowns?: Uint8Array[];
        }

        /** Shape of a ReportLostReplicas. */
        type $Shape = metadata.ReportLostReplicas.$Properties;
    }

    /**
     * Properties of a ContinueWithout.
     * @deprecated Use metadata.ContinueWithout.$Properties instead.
     */
    interface IContinueWithout extends metadata.ContinueWithout.$Properties {
    }

    /** Represents a ContinueWithout. */
    class ContinueWithout {

        /**
         * Constructs a new ContinueWithout.
         * @param [properties] Properties to set
         */
        constructor(properties?: metadata.ContinueWithout.$Properties);

        /** Unknown fields preserved while decoding when enabled */
        $unknowns?: Uint8Array[];

        /** ContinueWithout brokerId. */
        brokerId: number;

        /** ContinueWithout incarnation. */
        incarnation: string;

        /** ContinueWithout absentBrokerIds. */
        absentBrokerIds: number[];

        /**
         * Encodes the specified ContinueWithout message. Does not implicitly {@link metadata.ContinueWithout.verify|verify} messages.
         * @param message ContinueWithout message or plain object to encode
         * @param [writer] Writer to encode to
         * @returns Writer
         */
        static encode(message: metadata.ContinueWithout.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

        /**
         * Decodes a ContinueWithout message from the specified reader or buffer.
         * @param reader Reader or buffer to decode from
         * @param [length] Message length if known beforehand
         * @returns {metadata.ContinueWithout & metadata.ContinueWithout.$Shape} ContinueWithout
         * @throws {Error} If the payload is not a reader or valid buffer
         * @throws {$protobuf.util.ProtocolError} If required fields are missing
         */
        static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): metadata.ContinueWithout & metadata.ContinueWithout.$Shape;
    }

    namespace ContinueWithout {

        /** Properties of a ContinueWithout. */
        interface $Properties {

            /** ContinueWithout brokerId */
            brokerId?: (number|null);

            /** ContinueWithout incarnation */
            incarnation?: (string|null);

            /** ContinueWithout absentBrokerIds */
            absentBrokerIds?: (number[]|null);

            /** Unknown fields preserved while decoding when enabled */
            $unknowns?: Uint8Array[];
        }

        /** Shape of a ContinueWithout. */
        type $Shape = metadata.ContinueWithout.$Properties;
    }

    /**
     * Properties of a BeginReassignment.
     * @deprecated Use metadata.BeginReassignment.$Properties instead.
     */
    interface IBeginReassignment extends metadata.BeginReassignment.$Properties {
    }

    /** Represents a BeginReassignment. */
    class BeginReassignment {

        /**
         * Constructs a new BeginReassignment.
         * @param [properties] Properties to set
         */
        constructor(properties?: metadata.BeginReassignment.$Properties);

        /** Unknown fields preserved while decoding when enabled */
        $unknowns?: Uint8Array[];

        /** BeginReassignment name. */
        name: string;

        /** BeginReassignment partition. */
        partition: number;

        /** BeginReassignment targetReplicas. */
        targetReplicas: number[];

        /**
         * Encodes the specified BeginReassignment message. Does not implicitly {@link metadata.BeginReassignment.verify|verify} messages.
         * @param message BeginReassignment message or plain object to encode
         * @param [writer] Writer to encode to
         * @returns Writer
         */
        static encode(message: metadata.BeginReassignment.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

        /**
         * Decodes a BeginReassignment message from the specified reader or buffer.
         * @param reader Reader or buffer to decode from
         * @param [length] Message length if known beforehand
         * @returns {metadata.BeginReassignment & metadata.BeginReassignment.$Shape} BeginReassignment
         * @throws {Error} If the payload is not a reader or valid buffer
         * @throws {$protobuf.util.ProtocolError} If required fields are missing
         */
        static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): metadata.BeginReassignment & metadata.BeginReassignment.$Shape;
    }

    namespace BeginReassignment {

        /** Properties of a BeginReassignment. */
        interface $Properties {

            /** BeginReassignment name */
            name?: (string|null);

            /** BeginReassignment partition */
            partition?: (number|null);

            /** BeginReassignment targetReplicas */
            targetReplicas?: (number[]|null);

            /** Unknown fields preserved while decoding when enabled */
            $unknowns?: Uint8Array[];
        }

        /** Shape of a BeginReassignment. */
        type $Shape = metadata.BeginReassignment.$Properties;
    }

    /**
     * Properties of an AllocateProducerIds.
     * @deprecated Use metadata.AllocateProducerIds.$Properties instead.
     */
    interface IAllocateProducerIds extends metadata.AllocateProducerIds.$Properties {
    }

    /** Represents an AllocateProducerIds. */
    class AllocateProducerIds {

        /**
         * Constructs a new AllocateProducerIds.
         * @param [properties] Properties to set
         */
        constructor(properties?: metadata.AllocateProducerIds.$Properties);

        /** Unknown fields preserved while decoding when enabled */
        $unknowns?: Uint8Array[];

        /** AllocateProducerIds brokerId. */
        brokerId: number;

        /** AllocateProducerIds incarnation. */
        incarnation: string;

        /** AllocateProducerIds count. */
        count: number;

        /**
         * Encodes the specified AllocateProducerIds message. Does not implicitly {@link metadata.AllocateProducerIds.verify|verify} messages.
         * @param message AllocateProducerIds message or plain object to encode
         * @param [writer] Writer to encode to
         * @returns Writer
         */
        static encode(message: metadata.AllocateProducerIds.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

        /**
         * Decodes an AllocateProducerIds message from the specified reader or buffer.
         * @param reader Reader or buffer to decode from
         * @param [length] Message length if known beforehand
         * @returns {metadata.AllocateProducerIds & metadata.AllocateProducerIds.$Shape} AllocateProducerIds
         * @throws {Error} If the payload is not a reader or valid buffer
         * @throws {$protobuf.util.ProtocolError} If required fields are missing
         */
        static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): metadata.AllocateProducerIds & metadata.AllocateProducerIds.$Shape;
    }

    namespace AllocateProducerIds {

        /** Properties of an AllocateProducerIds. */
        interface $Properties {

            /** AllocateProducerIds brokerId */
            brokerId?: (number|null);

            /** AllocateProducerIds incarnation */
            incarnation?: (string|null);

            /** AllocateProducerIds count */
            count?: (number|null);

            /** Unknown fields preserved while decoding when enabled */
            $unknowns?: Uint8Array[];
        }

        /** Shape of an AllocateProducerIds. */
        type $Shape = metadata.AllocateProducerIds.$Properties;
    }

    /**
     * Properties of a SetFeatureLevel.
     * @deprecated Use metadata.SetFeatureLevel.$Properties instead.
     */
    interface ISetFeatureLevel extends metadata.SetFeatureLevel.$Properties {
    }

    /** Represents a SetFeatureLevel. */
    class SetFeatureLevel {

        /**
         * Constructs a new SetFeatureLevel.
         * @param [properties] Properties to set
         */
        constructor(properties?: metadata.SetFeatureLevel.$Properties);

        /** Unknown fields preserved while decoding when enabled */
        $unknowns?: Uint8Array[];

        /** SetFeatureLevel name. */
        name: string;

        /** SetFeatureLevel level. */
        level: number;

        /**
         * Encodes the specified SetFeatureLevel message. Does not implicitly {@link metadata.SetFeatureLevel.verify|verify} messages.
         * @param message SetFeatureLevel message or plain object to encode
         * @param [writer] Writer to encode to
         * @returns Writer
         */
        static encode(message: metadata.SetFeatureLevel.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

        /**
         * Decodes a SetFeatureLevel message from the specified reader or buffer.
         * @param reader Reader or buffer to decode from
         * @param [length] Message length if known beforehand
         * @returns {metadata.SetFeatureLevel & metadata.SetFeatureLevel.$Shape} SetFeatureLevel
         * @throws {Error} If the payload is not a reader or valid buffer
         * @throws {$protobuf.util.ProtocolError} If required fields are missing
         */
        static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): metadata.SetFeatureLevel & metadata.SetFeatureLevel.$Shape;
    }

    namespace SetFeatureLevel {

        /** Properties of a SetFeatureLevel. */
        interface $Properties {

            /** SetFeatureLevel name */
            name?: (string|null);

            /** SetFeatureLevel level */
            level?: (number|null);

            /** Unknown fields preserved while decoding when enabled */
            $unknowns?: Uint8Array[];
        }

        /** Shape of a SetFeatureLevel. */
        type $Shape = metadata.SetFeatureLevel.$Properties;
    }

    /**
     * Properties of a RaiseMetadataLevel.
     * @deprecated Use metadata.RaiseMetadataLevel.$Properties instead.
     */
    interface IRaiseMetadataLevel extends metadata.RaiseMetadataLevel.$Properties {
    }

    /** Represents a RaiseMetadataLevel. */
    class RaiseMetadataLevel {

        /**
         * Constructs a new RaiseMetadataLevel.
         * @param [properties] Properties to set
         */
        constructor(properties?: metadata.RaiseMetadataLevel.$Properties);

        /** Unknown fields preserved while decoding when enabled */
        $unknowns?: Uint8Array[];

        /** RaiseMetadataLevel level. */
        level: number;

        /**
         * Encodes the specified RaiseMetadataLevel message. Does not implicitly {@link metadata.RaiseMetadataLevel.verify|verify} messages.
         * @param message RaiseMetadataLevel message or plain object to encode
         * @param [writer] Writer to encode to
         * @returns Writer
         */
        static encode(message: metadata.RaiseMetadataLevel.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

        /**
         * Decodes a RaiseMetadataLevel message from the specified reader or buffer.
         * @param reader Reader or buffer to decode from
         * @param [length] Message length if known beforehand
         * @returns {metadata.RaiseMetadataLevel & metadata.RaiseMetadataLevel.$Shape} RaiseMetadataLevel
         * @throws {Error} If the payload is not a reader or valid buffer
         * @throws {$protobuf.util.ProtocolError} If required fields are missing
         */
        static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): metadata.RaiseMetadataLevel & metadata.RaiseMetadataLevel.$Shape;
    }

    namespace RaiseMetadataLevel {

        /** Properties of a RaiseMetadataLevel. */
        interface $Properties {

            /** RaiseMetadataLevel level */
            level?: (number|null);

            /** Unknown fields preserved while decoding when enabled */
            $unknowns?: Uint8Array[];
        }

        /** Shape of a RaiseMetadataLevel. */
        type $Shape = metadata.RaiseMetadataLevel.$Properties;
    }

    /** ResourceType enum. */
    enum ResourceType {

        /** TOPIC value */
        TOPIC = 0,

        /** CONSUMER_GROUP value */
        CONSUMER_GROUP = 1,

        /** CLUSTER value */
        CLUSTER = 2,

        /** TRANSACTIONAL_ID value */
        TRANSACTIONAL_ID = 3,

        /** DELEGATION_TOKEN value */
        DELEGATION_TOKEN = 4,

        /** USER value */
        USER = 5,

        /** SUBJECT value */
        SUBJECT = 6,

        /** REGISTRY value */
        REGISTRY = 7
    }

    /** Operation enum. */
    enum Operation {

        /** ALL value */
        ALL = 0,

        /** READ value */
        READ = 1,

        /** WRITE value */
        WRITE = 2,

        /** CREATE value */
        CREATE = 3,

        /** DELETE_RESOURCE value */
        DELETE_RESOURCE = 4,

        /** ALTER value */
        ALTER = 5,

        /** DESCRIBE value */
        DESCRIBE = 6,

        /** CLUSTER_ACTION value */
        CLUSTER_ACTION = 7,

        /** DESCRIBE_CONFIGS value */
        DESCRIBE_CONFIGS = 8,

        /** ALTER_CONFIGS value */
        ALTER_CONFIGS = 9,

        /** IDEMPOTENT_WRITE value */
        IDEMPOTENT_WRITE = 10,

        /** CREATE_TOKENS value */
        CREATE_TOKENS = 11,

        /** DESCRIBE_TOKENS value */
        DESCRIBE_TOKENS = 12,

        /** TWO_PHASE_COMMIT value */
        TWO_PHASE_COMMIT = 13
    }

    /**
     * Properties of an AccessRule.
     * @deprecated Use metadata.AccessRule.$Properties instead.
     */
    interface IAccessRule extends metadata.AccessRule.$Properties {
    }

    /** Represents an AccessRule. */
    class AccessRule {

        /**
         * Constructs a new AccessRule.
         * @param [properties] Properties to set
         */
        constructor(properties?: metadata.AccessRule.$Properties);

        /** Unknown fields preserved while decoding when enabled */
        $unknowns?: Uint8Array[];

        /** AccessRule resourceType. */
        resourceType: metadata.ResourceType;

        /** AccessRule isPrefix. */
        isPrefix: boolean;

        /** AccessRule resourceName. */
        resourceName: string;

        /** AccessRule principal. */
        principal: string;

        /** AccessRule host. */
        host: string;

        /** AccessRule operation. */
        operation: metadata.Operation;

        /** AccessRule isDenial. */
        isDenial: boolean;

        /**
         * Encodes the specified AccessRule message. Does not implicitly {@link metadata.AccessRule.verify|verify} messages.
         * @param message AccessRule message or plain object to encode
         * @param [writer] Writer to encode to
         * @returns Writer
         */
        static encode(message: metadata.AccessRule.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

        /**
         * Decodes an AccessRule message from the specified reader or buffer.
         * @param reader Reader or buffer to decode from
         * @param [length] Message length if known beforehand
         * @returns {metadata.AccessRule & metadata.AccessRule.$Shape} AccessRule
         * @throws {Error} If the payload is not a reader or valid buffer
         * @throws {$protobuf.util.ProtocolError} If required fields are missing
         */
        static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): metadata.AccessRule & metadata.AccessRule.$Shape;
    }

    namespace AccessRule {

        /** Properties of an AccessRule. */
        interface $Properties {

            /** AccessRule resourceType */
            resourceType?: (metadata.ResourceType|null);

            /** AccessRule isPrefix */
            isPrefix?: (boolean|null);

            /** AccessRule resourceName */
            resourceName?: (string|null);

            /** AccessRule principal */
            principal?: (string|null);

            /** AccessRule host */
            host?: (string|null);

            /** AccessRule operation */
            operation?: (metadata.Operation|null);

            /** AccessRule isDenial */
            isDenial?: (boolean|null);

            /** Unknown fields preserved while decoding when enabled */
            $unknowns?: Uint8Array[];
        }

        /** Shape of an AccessRule. */
        type $Shape = metadata.AccessRule.$Properties;
    }

    /**
     * Properties of a ChangeAccessRules.
     * @deprecated Use metadata.ChangeAccessRules.$Properties instead.
     */
    interface IChangeAccessRules extends metadata.ChangeAccessRules.$Properties {
    }

    /** Represents a ChangeAccessRules. */
    class ChangeAccessRules {

        /**
         * Constructs a new ChangeAccessRules.
         * @param [properties] Properties to set
         */
        constructor(properties?: metadata.ChangeAccessRules.$Properties);

        /** Unknown fields preserved while decoding when enabled */
        $unknowns?: Uint8Array[];

        /** ChangeAccessRules add. */
        add: metadata.AccessRule.$Properties[];

        /** ChangeAccessRules remove. */
        remove: metadata.AccessRule.$Properties[];

        /**
         * Encodes the specified ChangeAccessRules message. Does not implicitly {@link metadata.ChangeAccessRules.verify|verify} messages.
         * @param message ChangeAccessRules message or plain object to encode
         * @param [writer] Writer to encode to
         * @returns Writer
         */
        static encode(message: metadata.ChangeAccessRules.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

        /**
         * Decodes a ChangeAccessRules message from the specified reader or buffer.
         * @param reader Reader or buffer to decode from
         * @param [length] Message length if known beforehand
         * @returns {metadata.ChangeAccessRules & metadata.ChangeAccessRules.$Shape} ChangeAccessRules
         * @throws {Error} If the payload is not a reader or valid buffer
         * @throws {$protobuf.util.ProtocolError} If required fields are missing
         */
        static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): metadata.ChangeAccessRules & metadata.ChangeAccessRules.$Shape;
    }

    namespace ChangeAccessRules {

        /** Properties of a ChangeAccessRules. */
        interface $Properties {

            /** ChangeAccessRules add */
            add?: (metadata.AccessRule.$Properties[]|null);

            /** ChangeAccessRules remove */
            remove?: (metadata.AccessRule.$Properties[]|null);

            /** Unknown fields preserved while decoding when enabled */
            $unknowns?: Uint8Array[];
        }

        /** Shape of a ChangeAccessRules. */
        type $Shape = metadata.ChangeAccessRules.$Properties;
    }

    /** ScramMechanism enum. */
    enum ScramMechanism {

        /** SCRAM_SHA_256 value */
        SCRAM_SHA_256 = 0,

        /** SCRAM_SHA_512 value */
        SCRAM_SHA_512 = 1
    }

    /**
     * Properties of a ScramCredential.
     * @deprecated Use metadata.ScramCredential.$Properties instead.
     */
    interface IScramCredential extends metadata.ScramCredential.$Properties {
    }

    /** Represents a ScramCredential. */
    class ScramCredential {

        /**
         * Constructs a new ScramCredential.
         * @param [properties] Properties to set
         */
        constructor(properties?: metadata.ScramCredential.$Properties);

        /** Unknown fields preserved while decoding when enabled */
        $unknowns?: Uint8Array[];

        /** ScramCredential user. */
        user: string;

        /** ScramCredential mechanism. */
        mechanism: metadata.ScramMechanism;

        /** ScramCredential iterations. */
        iterations: number;

        /** ScramCredential salt. */
        salt: Uint8Array;

        /** ScramCredential storedKey. */
        storedKey: Uint8Array;

        /** ScramCredential serverKey. */
        serverKey: Uint8Array;

        /** ScramCredential isOutdated. */
        isOutdated: boolean;

        /**
         * Encodes the specified ScramCredential message. Does not implicitly {@link metadata.ScramCredential.verify|verify} messages.
         * @param message ScramCredential message or plain object to encode
         * @param [writer] Writer to encode to
         * @returns Writer
         */
        static encode(message: metadata.ScramCredential.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

        /**
         * Decodes a ScramCredential message from the specified reader or buffer.
         * @param reader Reader or buffer to decode from
         * @param [length] Message length if known beforehand
         * @returns {metadata.ScramCredential & metadata.ScramCredential.$Shape} ScramCredential
         * @throws {Error} If the payload is not a reader or valid buffer
         * @throws {$protobuf.util.ProtocolError} If required fields are missing
         */
        static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): metadata.ScramCredential & metadata.ScramCredential.$Shape;
    }

    namespace ScramCredential {

        /** Properties of a ScramCredential. */
        interface $Properties {

            /** ScramCredential user */
            user?: (string|null);

            /** ScramCredential mechanism */
            mechanism?: (metadata.ScramMechanism|null);

            /** ScramCredential iterations */
            iterations?: (number|null);

            /** ScramCredential salt */
            salt?: (Uint8Array|null);

            /** ScramCredential storedKey */
            storedKey?: (Uint8Array|null);

            /** ScramCredential serverKey */
            serverKey?: (Uint8Array|null);

            /** ScramCredential isOutdated */
            isOutdated?: (boolean|null);

            /** Unknown fields preserved while decoding when enabled */
            $unknowns?: Uint8Array[];
        }

        /** Shape of a ScramCredential. */
        type $Shape = metadata.ScramCredential.$Properties;
    }

    /**
     * Properties of a ScramCredentialName.
     * @deprecated Use metadata.ScramCredentialName.$Properties instead.
     */
    interface IScramCredentialName extends metadata.ScramCredentialName.$Properties {
    }

    /** Represents a ScramCredentialName. */
    class ScramCredentialName {

        /**
         * Constructs a new ScramCredentialName.
         * @param [properties] Properties to set
         */
        constructor(properties?: metadata.ScramCredentialName.$Properties);

        /** Unknown fields preserved while decoding when enabled */
        $unknowns?: Uint8Array[];

        /** ScramCredentialName user. */
        user: string;

        /** ScramCredentialName mechanism. */
        mechanism: metadata.ScramMechanism;

        /**
         * Encodes the specified ScramCredentialName message. Does not implicitly {@link metadata.ScramCredentialName.verify|verify} messages.
         * @param message ScramCredentialName message or plain object to encode
         * @param [writer] Writer to encode to
         * @returns Writer
         */
        static encode(message: metadata.ScramCredentialName.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

        /**
         * Decodes a ScramCredentialName message from the specified reader or buffer.
         * @param reader Reader or buffer to decode from
         * @param [length] Message length if known beforehand
         * @returns {metadata.ScramCredentialName & metadata.ScramCredentialName.$Shape} ScramCredentialName
         * @throws {Error} If the payload is not a reader or valid buffer
         * @throws {$protobuf.util.ProtocolError} If required fields are missing
         */
        static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): metadata.ScramCredentialName & metadata.ScramCredentialName.$Shape;
    }

    namespace ScramCredentialName {

        /** Properties of a ScramCredentialName. */
        interface $Properties {

            /** ScramCredentialName user */
            user?: (string|null);

            /** ScramCredentialName mechanism */
            mechanism?: (metadata.ScramMechanism|null);

            /** Unknown fields preserved while decoding when enabled */
            $unknowns?: Uint8Array[];
        }

        /** Shape of a ScramCredentialName. */
        type $Shape = metadata.ScramCredentialName.$Properties;
    }

    /**
     * Properties of a ChangeScramCredentials.
     * @deprecated Use metadata.ChangeScramCredentials.$Properties instead.
     */
    interface IChangeScramCredentials extends metadata.ChangeScramCredentials.$Properties {
    }

    /** Represents a ChangeScramCredentials. */
    class ChangeScramCredentials {

        /**
         * Constructs a new ChangeScramCredentials.
         * @param [properties] Properties to set
         */
        constructor(properties?: metadata.ChangeScramCredentials.$Properties);

        /** Unknown fields preserved while decoding when enabled */
        $unknowns?: Uint8Array[];

        /** ChangeScramCredentials set. */
        set: metadata.ScramCredential.$Properties[];

        /** ChangeScramCredentials remove. */
        remove: metadata.ScramCredentialName.$Properties[];

        /**
         * Encodes the specified ChangeScramCredentials message. Does not implicitly {@link metadata.ChangeScramCredentials.verify|verify} messages.
         * @param message ChangeScramCredentials message or plain object to encode
         * @param [writer] Writer to encode to
         * @returns Writer
         */
        static encode(message: metadata.ChangeScramCredentials.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

        /**
         * Decodes a ChangeScramCredentials message from the specified reader or buffer.
         * @param reader Reader or buffer to decode from
         * @param [length] Message length if known beforehand
         * @returns {metadata.ChangeScramCredentials & metadata.ChangeScramCredentials.$Shape} ChangeScramCredentials
         * @throws {Error} If the payload is not a reader or valid buffer
         * @throws {$protobuf.util.ProtocolError} If required fields are missing
         */
        static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): metadata.ChangeScramCredentials & metadata.ChangeScramCredentials.$Shape;
    }

    namespace ChangeScramCredentials {

        /** Properties of a ChangeScramCredentials. */
        interface $Properties {

            /** ChangeScramCredentials set */
            set?: (metadata.ScramCredential.$Properties[]|null);

            /** ChangeScramCredentials remove */
            remove?: (metadata.ScramCredentialName.$Properties[]|null);

            /** Unknown fields preserved while decoding when enabled */
            $unknowns?: Uint8Array[];
        }

        /** Shape of a ChangeScramCredentials. */
        type $Shape = metadata.ChangeScramCredentials.$Properties;
    }

    /**
     * Properties of a QuotaEntity.
     * @deprecated Use metadata.QuotaEntity.$Properties instead.
     */
    interface IQuotaEntity extends metadata.QuotaEntity.$Properties {
    }

    /** Represents a QuotaEntity. */
    class QuotaEntity {

        /**
         * Constructs a new QuotaEntity.
         * @param [properties] Properties to set
         */
        constructor(properties?: metadata.QuotaEntity.$Properties);

        /** Unknown fields preserved while decoding when enabled */
        $unknowns?: Uint8Array[];

        /** QuotaEntity user. */
        user?: (string|null);

        /** QuotaEntity clientId. */
        clientId?: (string|null);

        /** QuotaEntity ip. */
        ip?: (string|null);

        /**
         * Encodes the specified QuotaEntity message. Does not implicitly {@link metadata.QuotaEntity.verify|verify} messages.
         * @param message QuotaEntity message or plain object to encode
         * @param [writer] Writer to encode to
         * @returns Writer
         */
        static encode(message: metadata.QuotaEntity.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

        /**
         * Decodes a QuotaEntity message from the specified reader or buffer.
         * @param reader Reader or buffer to decode from
         * @param [length] Message length if known beforehand
         * @returns {metadata.QuotaEntity & metadata.QuotaEntity.$Shape} QuotaEntity
         * @throws {Error} If the payload is not a reader or valid buffer
         * @throws {$protobuf.util.ProtocolError} If required fields are missing
         */
        static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): metadata.QuotaEntity & metadata.QuotaEntity.$Shape;
    }

    namespace QuotaEntity {

        /** Properties of a QuotaEntity. */
        interface $Properties {

            /** QuotaEntity user */
            user?: (string|null);

            /** QuotaEntity clientId */
            clientId?: (string|null);

            /** QuotaEntity ip */
            ip?: (string|null);

            /** Unknown fields preserved while decoding when enabled */
            $unknowns?: Uint8Array[];
        }

        /** Shape of a QuotaEntity. */
        type $Shape = metadata.QuotaEntity.$Properties;
    }

    /**
     * Properties of a ClientQuotaChange.
     * @deprecated Use metadata.ClientQuotaChange.$Properties instead.
     */
    interface IClientQuotaChange extends metadata.ClientQuotaChange.$Properties {
    }

    /** Represents a ClientQuotaChange. */
    class ClientQuotaChange {

        /**
         * Constructs a new ClientQuotaChange.
         * @param [properties] Properties to set
         */
        constructor(properties?: metadata.ClientQuotaChange.$Properties);

        /** Unknown fields preserved while decoding when enabled */
        $unknowns?: Uint8Array[];

        /** ClientQuotaChange entity. */
        entity?: (metadata.QuotaEntity.$Properties|null);

        /** ClientQuotaChange key. */
        key: string;

        /** ClientQuotaChange value. */
        value?: (number|null);

        /**
         * Encodes the specified ClientQuotaChange message. Does not implicitly {@link metadata.ClientQuotaChange.verify|verify} messages.
         * @param message ClientQuotaChange message or plain object to encode
         * @param [writer] Writer to encode to
         * @returns Writer
         */
        static encode(message: metadata.ClientQuotaChange.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

        /**
         * Decodes a ClientQuotaChange message from the specified reader or buffer.
         * @param reader Reader or buffer to decode from
         * @param [length] Message length if known beforehand
         * @returns {metadata.ClientQuotaChange & metadata.ClientQuotaChange.$Shape} ClientQuotaChange
         * @throws {Error} If the payload is not a reader or valid buffer
         * @throws {$protobuf.util.ProtocolError} If required fields are missing
         */
        static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): metadata.ClientQuotaChange & metadata.ClientQuotaChange.$Shape;
    }

    namespace ClientQuotaChange {

        /** Properties of a ClientQuotaChange. */
        interface $Properties {

            /** ClientQuotaChange entity */
            entity?: (metadata.QuotaEntity.$Properties|null);

            /** ClientQuotaChange key */
            key?: (string|null);

            /** ClientQuotaChange value */
            value?: (number|null);

            /** Unknown fields preserved while decoding when enabled */
            $unknowns?: Uint8Array[];
        }

        /** Shape of a ClientQuotaChange. */
        type $Shape = metadata.ClientQuotaChange.$Properties;
    }

    /**
     * Properties of a ConfigureClientQuotas.
     * @deprecated Use metadata.ConfigureClientQuotas.$Properties instead.
     */
    interface IConfigureClientQuotas extends metadata.ConfigureClientQuotas.$Properties {
    }

    /** Represents a ConfigureClientQuotas. */
    class ConfigureClientQuotas {

        /**
         * Constructs a new ConfigureClientQuotas.
         * @param [properties] Properties to set
         */
        constructor(properties?: metadata.ConfigureClientQuotas.$Properties);

        /** Unknown fields preserved while decoding when enabled */
        $unknowns?: Uint8Array[];

        /** ConfigureClientQuotas changes. */
        changes: metadata.ClientQuotaChange.$Properties[];

        /**
         * Encodes the specified ConfigureClientQuotas message. Does not implicitly {@link metadata.ConfigureClientQuotas.verify|verify} messages.
         * @param message ConfigureClientQuotas message or plain object to encode
         * @param [writer] Writer to encode to
         * @returns Writer
         */
        static encode(message: metadata.ConfigureClientQuotas.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

        /**
         * Decodes a ConfigureClientQuotas message from the specified reader or buffer.
         * @param reader Reader or buffer to decode from
         * @param [length] Message length if known beforehand
         * @returns {metadata.ConfigureClientQuotas & metadata.ConfigureClientQuotas.$Shape} ConfigureClientQuotas
         * @throws {Error} If the payload is not a reader or valid buffer
         * @throws {$protobuf.util.ProtocolError} If required fields are missing
         */
        static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): metadata.ConfigureClientQuotas & metadata.ConfigureClientQuotas.$Shape;
    }

    namespace ConfigureClientQuotas {

        /** Properties of a ConfigureClientQuotas. */
        interface $Properties {

            /** ConfigureClientQuotas changes */
            changes?: (metadata.ClientQuotaChange.$Properties[]|null);

            /** Unknown fields preserved while decoding when enabled */
            $unknowns?: Uint8Array[];
        }

        /** Shape of a ConfigureClientQuotas. */
        type $Shape = metadata.ConfigureClientQuotas.$Properties;
    }

    /**
     * Properties of a DelegationToken.
     * @deprecated Use metadata.DelegationToken.$Properties instead.
     */
    interface IDelegationToken extends metadata.DelegationToken.$Properties {
    }

    /** Represents a DelegationToken. */
    class DelegationToken {

        /**
         * Constructs a new DelegationToken.
         * @param [properties] Properties to set
         */
        constructor(properties?: metadata.DelegationToken.$Properties);

        /** Unknown fields preserved while decoding when enabled */
        $unknowns?: Uint8Array[];

        /** DelegationToken tokenId. */
        tokenId: string;

        /** DelegationToken owner. */
        owner: string;

        /** DelegationToken requester. */
        requester: string;

        /** DelegationToken renewers. */
        renewers: string[];

        /** DelegationToken issuedMs. */
        issuedMs: number;

        /** DelegationToken maxMs. */
        maxMs: number;

        /** DelegationToken expiresMs. */
        expiresMs: number;

        /**
         * Encodes the specified DelegationToken message. Does not implicitly {@link metadata.DelegationToken.verify|verify} messages.
         * @param message DelegationToken message or plain object to encode
         * @param [writer] Writer to encode to
         * @returns Writer
         */
        static encode(message: metadata.DelegationToken.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

        /**
         * Decodes a DelegationToken message from the specified reader or buffer.
         * @param reader Reader or buffer to decode from
         * @param [length] Message length if known beforehand
         * @returns {metadata.DelegationToken & metadata.DelegationToken.$Shape} DelegationToken
         * @throws {Error} If the payload is not a reader or valid buffer
         * @throws {$protobuf.util.ProtocolError} If required fields are missing
         */
        static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): metadata.DelegationToken & metadata.DelegationToken.$Shape;
    }

    namespace DelegationToken {

        /** Properties of a DelegationToken. */
        interface $Properties {

            /** DelegationToken tokenId */
            tokenId?: (string|null);

            /** DelegationToken owner */
            owner?: (string|null);

            /** DelegationToken requester */
            requester?: (string|null);

            /** DelegationToken renewers */
            renewers?: (string[]|null);

            /** DelegationToken issuedMs */
            issuedMs?: (number|null);

            /** DelegationToken maxMs */
            maxMs?: (number|null);

            /** DelegationToken expiresMs */
            expiresMs?: (number|null);

            /** Unknown fields preserved while decoding when enabled */
            $unknowns?: Uint8Array[];
        }

        /** Shape of a DelegationToken. */
        type $Shape = metadata.DelegationToken.$Properties;
    }

    /**
     * Properties of a RenewDelegationToken.
     * @deprecated Use metadata.RenewDelegationToken.$Properties instead.
     */
    interface IRenewDelegationToken extends metadata.RenewDelegationToken.$Properties {
    }

    /** Represents a RenewDelegationToken. */
    class RenewDelegationToken {

        /**
         * Constructs a new RenewDelegationToken.
         * @param [properties] Properties to set
         */
        constructor(properties?: metadata.RenewDelegationToken.$Properties);

        /** Unknown fields preserved while decoding when enabled */
        $unknowns?: Uint8Array[];

        /** RenewDelegationToken tokenId. */
        tokenId: string;

        /** RenewDelegationToken expiresMs. */
        expiresMs: number;

        /**
         * Encodes the specified RenewDelegationToken message. Does not implicitly {@link metadata.RenewDelegationToken.verify|verify} messages.
         * @param message RenewDelegationToken message or plain object to encode
         * @param [writer] Writer to encode to
         * @returns Writer
         */
        static encode(message: metadata.RenewDelegationToken.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

        /**
         * Decodes a RenewDelegationToken message from the specified reader or buffer.
         * @param reader Reader or buffer to decode from
         * @param [length] Message length if known beforehand
         * @returns {metadata.RenewDelegationToken & metadata.RenewDelegationToken.$Shape} RenewDelegationToken
         * @throws {Error} If the payload is not a reader or valid buffer
         * @throws {$protobuf.util.ProtocolError} If required fields are missing
         */
        static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): metadata.RenewDelegationToken & metadata.RenewDelegationToken.$Shape;
    }

    namespace RenewDelegationToken {

        /** Properties of a RenewDelegationToken. */
        interface $Properties {

            /** RenewDelegationToken tokenId */
            tokenId?: (string|null);

            /** RenewDelegationToken expiresMs */
            expiresMs?: (number|null);

            /** Unknown fields preserved while decoding when enabled */
            $unknowns?: Uint8Array[];
        }

        /** Shape of a RenewDelegationToken. */
        type $Shape = metadata.RenewDelegationToken.$Properties;
    }

    /**
     * Properties of an ExpireDelegationToken.
     * @deprecated Use metadata.ExpireDelegationToken.$Properties instead.
     */
    interface IExpireDelegationToken extends metadata.ExpireDelegationToken.$Properties {
    }

    /** Represents an ExpireDelegationToken. */
    class ExpireDelegationToken {

        /**
         * Constructs a new ExpireDelegationToken.
         * @param [properties] Properties to set
         */
        constructor(properties?: metadata.ExpireDelegationToken.$Properties);

        /** Unknown fields preserved while decoding when enabled */
        $unknowns?: Uint8Array[];

        /** ExpireDelegationToken tokenId. */
        tokenId: string;

        /** ExpireDelegationToken expiresMs. */
        expiresMs?: (number|null);

        /**
         * Encodes the specified ExpireDelegationToken message. Does not implicitly {@link metadata.ExpireDelegationToken.verify|verify} messages.
         * @param message ExpireDelegationToken message or plain object to encode
         * @param [writer] Writer to encode to
         * @returns Writer
         */
        static encode(message: metadata.ExpireDelegationToken.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

        /**
         * Decodes an ExpireDelegationToken message from the specified reader or buffer.
         * @param reader Reader or buffer to decode from
         * @param [length] Message length if known beforehand
         * @returns {metadata.ExpireDelegationToken & metadata.ExpireDelegationToken.$Shape} ExpireDelegationToken
         * @throws {Error} If the payload is not a reader or valid buffer
         * @throws {$protobuf.util.ProtocolError} If required fields are missing
         */
        static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): metadata.ExpireDelegationToken & metadata.ExpireDelegationToken.$Shape;
    }

    namespace ExpireDelegationToken {

        /** Properties of an ExpireDelegationToken. */
        interface $Properties {

            /** ExpireDelegationToken tokenId */
            tokenId?: (string|null);

            /** ExpireDelegationToken expiresMs */
            expiresMs?: (number|null);

            /** Unknown fields preserved while decoding when enabled */
            $unknowns?: Uint8Array[];
        }

        /** Shape of an ExpireDelegationToken. */
        type $Shape = metadata.ExpireDelegationToken.$Properties;
    }

    /**
     * Properties of a Batch.
     * @deprecated Use metadata.Batch.$Properties instead.
     */
    interface IBatch extends metadata.Batch.$Properties {
    }

    /** Represents a Batch. */
    class Batch {

        /**
         * Constructs a new Batch.
         * @param [properties] Properties to set
         */
        constructor(properties?: metadata.Batch.$Properties);

        /** Unknown fields preserved while decoding when enabled */
        $unknowns?: Uint8Array[];

        /** Batch commands. */
        commands: metadata.Command.$Properties[];

        /**
         * Encodes the specified Batch message. Does not implicitly {@link metadata.Batch.verify|verify} messages.
         * @param message Batch message or plain object to encode
         * @param [writer] Writer to encode to
         * @returns Writer
         */
        static encode(message: metadata.Batch.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

        /**
         * Decodes a Batch message from the specified reader or buffer.
         * @param reader Reader or buffer to decode from
         * @param [length] Message length if known beforehand
         * @returns {metadata.Batch & metadata.Batch.$Shape} Batch
         * @throws {Error} If the payload is not a reader or valid buffer
         * @throws {$protobuf.util.ProtocolError} If required fields are missing
         */
        static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): metadata.Batch & metadata.Batch.$Shape;
    }

    namespace Batch {

        /** Properties of a Batch. */
        interface $Properties {

            /** Batch commands */
            commands?: (metadata.Command.$Properties[]|null);

            /** Unknown fields preserved while decoding when enabled */
            $unknowns?: Uint8Array[];
        }

        /** Shape of a Batch. */
        type $Shape = {
          commands?: metadata.Command.$Shape[]|null;
          $unknowns?: Uint8Array[];
        };
    }

    /**
     * Properties of a Command.
     * @deprecated Use metadata.Command.$Properties instead.
     */
    interface ICommand extends metadata.Command.$Properties {
    }

    /** Represents a Command. */
    class Command {

        /**
         * Constructs a new Command.
         * @param [properties] Properties to set
         */
        constructor(properties?: metadata.Command.$Properties);

        /** Unknown fields preserved while decoding when enabled */
        $unknowns?: Uint8Array[];

        /** Command registerBroker. */
        registerBroker?: (metadata.RegisterBroker.$Properties|null);

        /** Command updateBroker. */
        updateBroker?: (metadata.UpdateBroker.$Properties|null);

        /** Command fenceBroker. */
        fenceBroker?: (metadata.BrokerIdentity.$Properties|null);

        /** Command unfenceBroker. */
        unfenceBroker?: (metadata.BrokerIdentity.$Properties|null);

        /** Command drainBroker. */
        drainBroker?: (metadata.BrokerIdentity.$Properties|null);

        /** Command unregisterBroker. */
        unregisterBroker?: (metadata.UnregisterBroker.$Properties|null);

        /** Command createTopic. */
        createTopic?: (metadata.CreateTopic.$Properties|null);

        /** Command deleteTopic. */
        deleteTopic?: (metadata.DeleteTopic.$Properties|null);

        /** Command configureTopic. */
        configureTopic?: (metadata.ConfigureTopic.$Properties|null);

        /** Command configureBroker. */
        configureBroker?: (metadata.ConfigureBroker.$Properties|null);

        /** Command addPartitions. */
        addPartitions?: (metadata.AddPartitions.$Properties|null);

        /** Command changePartition. */
        changePartition?: (metadata.ChangePartition.$Properties|null);

        /** Command electPreferredLeaders. */
        electPreferredLeaders?: (metadata.ElectPreferredLeaders.$Properties|null);

        /** Command beginReassignment. */
        beginReassignment?: (metadata.BeginReassignment.$Properties|null);

        /** Command finishReassignment. */
        finishReassignment?: (metadata.TopicPartition.$Properties|null);

        /** Command cancelReassignment. */
        cancelReassignment?: (metadata.TopicPartition.$Properties|null);

        /** Command allocateProducerIds. */
        allocateProducerIds?: (metadata.AllocateProducerIds.$Properties|null);

        /** Command setFeatureLevel. */
        setFeatureLevel?: (metadata.SetFeatureLevel.$Properties|null);

        /** Command batch. */
        batch?: (metadata.Batch.$Properties|null);

        /** Command electUncleanLeaders. */
        electUncleanLeaders?: (metadata.ElectUncleanLeaders.$Properties|null);

        /** Command reportLostReplicas. */
        reportLostReplicas?: (metadata.ReportLostReplicas.$Properties|null);

        /** Command continueWithout. */
        continueWithout?: (metadata.ContinueWithout.$Properties|null);

        /** Command raiseMetadataLevel. */
        raiseMetadataLevel?: (metadata.RaiseMetadataLevel.$Properties|null);

        /** Command configureResource. */
        configureResource?: (metadata.ConfigureResource.$Properties|null);

        /** Command changeAccessRules. */
        changeAccessRules?: (metadata.ChangeAccessRules.$Properties|null);

        /** Command changeScramCredentials. */
        changeScramCredentials?: (metadata.ChangeScramCredentials.$Properties|null);

        /** Command configureClientQuotas. */
        configureClientQuotas?: (metadata.ConfigureClientQuotas.$Properties|null);

        /** Command createDelegationToken. */
        createDelegationToken?: (metadata.DelegationToken.$Properties|null);

        /** Command renewDelegationToken. */
        renewDelegationToken?: (metadata.RenewDelegationToken.$Properties|null);

        /** Command expireDelegationToken. */
        expireDelegationToken?: (metadata.ExpireDelegationToken.$Properties|null);

        /** Command kind. */
        kind?: ("registerBroker"|"updateBroker"|"fenceBroker"|"unfenceBroker"|"drainBroker"|"unregisterBroker"|"createTopic"|"deleteTopic"|"configureTopic"|"configureBroker"|"addPartitions"|"changePartition"|"electPreferredLeaders"|"beginReassignment"|"finishReassignment"|"cancelReassignment"|"allocateProducerIds"|"setFeatureLevel"|"batch"|"electUncleanLeaders"|"reportLostReplicas"|"continueWithout"|"raiseMetadataLevel"|"configureResource"|"changeAccessRules"|"changeScramCredentials"|"configureClientQuotas"|"createDelegationToken"|"renewDelegationToken"|"expireDelegationToken");

        /**
         * Encodes the specified Command message. Does not implicitly {@link metadata.Command.verify|verify} messages.
         * @param message Command message or plain object to encode
         * @param [writer] Writer to encode to
         * @returns Writer
         */
        static encode(message: metadata.Command.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

        /**
         * Decodes a Command message from the specified reader or buffer.
         * @param reader Reader or buffer to decode from
         * @param [length] Message length if known beforehand
         * @returns {metadata.Command & metadata.Command.$Shape} Command
         * @throws {Error} If the payload is not a reader or valid buffer
         * @throws {$protobuf.util.ProtocolError} If required fields are missing
         */
        static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): metadata.Command & metadata.Command.$Shape;
    }

    namespace Command {

        /** Properties of a Command. */
        interface $Properties {

            /** Command registerBroker */
            registerBroker?: (metadata.RegisterBroker.$Properties|null);

            /** Command updateBroker */
            updateBroker?: (metadata.UpdateBroker.$Properties|null);

            /** Command fenceBroker */
            fenceBroker?: (metadata.BrokerIdentity.$Properties|null);

            /** Command unfenceBroker */
            unfenceBroker?: (metadata.BrokerIdentity.$Properties|null);

            /** Command drainBroker */
            drainBroker?: (metadata.BrokerIdentity.$Properties|null);

            /** Command unregisterBroker */
            unregisterBroker?: (metadata.UnregisterBroker.$Properties|null);

            /** Command createTopic */
            createTopic?: (metadata.CreateTopic.$Properties|null);

            /** Command deleteTopic */
            deleteTopic?: (metadata.DeleteTopic.$Properties|null);

            /** Command configureTopic */
            configureTopic?: (metadata.ConfigureTopic.$Properties|null);

            /** Command configureBroker */
            configureBroker?: (metadata.ConfigureBroker.$Properties|null);

            /** Command addPartitions */
            addPartitions?: (metadata.AddPartitions.$Properties|null);

            /** Command changePartition */
            changePartition?: (metadata.ChangePartition.$Properties|null);

            /** Command electPreferredLeaders */
            electPreferredLeaders?: (metadata.ElectPreferredLeaders.$Properties|null);

            /** Command beginReassignment */
            beginReassignment?: (metadata.BeginReassignment.$Properties|null);

            /** Command finishReassignment */
            finishReassignment?: (metadata.TopicPartition.$Properties|null);

            /** Command cancelReassignment */
            cancelReassignment?: (metadata.TopicPartition.$Properties|null);

            /** Command allocateProducerIds */
            allocateProducerIds?: (metadata.AllocateProducerIds.$Properties|null);

            /** Command setFeatureLevel */
            setFeatureLevel?: (metadata.SetFeatureLevel.$Properties|null);

            /** Command batch */
            batch?: (metadata.Batch.$Properties|null);

            /** Command electUncleanLeaders */
            electUncleanLeaders?: (metadata.ElectUncleanLeaders.$Properties|null);

            /** Command reportLostReplicas */
            reportLostReplicas?: (metadata.ReportLostReplicas.$Properties|null);

            /** Command continueWithout */
            continueWithout?: (metadata.ContinueWithout.$Properties|null);

            /** Command raiseMetadataLevel */
            raiseMetadataLevel?: (metadata.RaiseMetadataLevel.$Properties|null);

            /** Command configureResource */
            configureResource?: (metadata.ConfigureResource.$Properties|null);

            /** Command changeAccessRules */
            changeAccessRules?: (metadata.ChangeAccessRules.$Properties|null);

            /** Command changeScramCredentials */
            changeScramCredentials?: (metadata.ChangeScramCredentials.$Properties|null);

            /** Command configureClientQuotas */
            configureClientQuotas?: (metadata.ConfigureClientQuotas.$Properties|null);

            /** Command createDelegationToken */
            createDelegationToken?: (metadata.DelegationToken.$Properties|null);

            /** Command renewDelegationToken */
            renewDelegationToken?: (metadata.RenewDelegationToken.$Properties|null);

            /** Command expireDelegationToken */
            expireDelegationToken?: (metadata.ExpireDelegationToken.$Properties|null);

            /** Command kind */
            kind?: ("registerBroker"|"updateBroker"|"fenceBroker"|"unfenceBroker"|"drainBroker"|"unregisterBroker"|"createTopic"|"deleteTopic"|"configureTopic"|"configureBroker"|"addPartitions"|"changePartition"|"electPreferredLeaders"|"beginReassignment"|"finishReassignment"|"cancelReassignment"|"allocateProducerIds"|"setFeatureLevel"|"batch"|"electUncleanLeaders"|"reportLostReplicas"|"continueWithout"|"raiseMetadataLevel"|"configureResource"|"changeAccessRules"|"changeScramCredentials"|"configureClientQuotas"|"createDelegationToken"|"renewDelegationToken"|"expireDelegationToken");

            /** Unknown fields preserved while decoding when enabled */
            $unknowns?: Uint8Array[];
        }

        /** Narrowed shape of a Command. */
        type $Shape = {
          registerBroker?: metadata.RegisterBroker.$Shape|null;
          updateBroker?: metadata.UpdateBroker.$Shape|null;
          fenceBroker?: metadata.BrokerIdentity.$Shape|null;
          unfenceBroker?: metadata.BrokerIdentity.$Shape|null;
          drainBroker?: metadata.BrokerIdentity.$Shape|null;
          unregisterBroker?: metadata.UnregisterBroker.$Shape|null;
          createTopic?: metadata.CreateTopic.$Shape|null;
          deleteTopic?: metadata.DeleteTopic.$Shape|null;
          configureTopic?: metadata.ConfigureTopic.$Shape|null;
          configureBroker?: metadata.ConfigureBroker.$Shape|null;
          addPartitions?: metadata.AddPartitions.$Shape|null;
          changePartition?: metadata.ChangePartition.$Shape|null;
          electPreferredLeaders?: metadata.ElectPreferredLeaders.$Shape|null;
          beginReassignment?: metadata.BeginReassignment.$Shape|null;
          finishReassignment?: metadata.TopicPartition.$Shape|null;
          cancelReassignment?: metadata.TopicPartition.$Shape|null;
          allocateProducerIds?: metadata.AllocateProducerIds.$Shape|null;
          setFeatureLevel?: metadata.SetFeatureLevel.$Shape|null;
          batch?: metadata.Batch.$Shape|null;
          electUncleanLeaders?: metadata.ElectUncleanLeaders.$Shape|null;
          reportLostReplicas?: metadata.ReportLostReplicas.$Shape|null;
          continueWithout?: metadata.ContinueWithout.$Shape|null;
          raiseMetadataLevel?: metadata.RaiseMetadataLevel.$Shape|null;
          configureResource?: metadata.ConfigureResource.$Shape|null;
          changeAccessRules?: metadata.ChangeAccessRules.$Shape|null;
          changeScramCredentials?: metadata.ChangeScramCredentials.$Shape|null;
          configureClientQuotas?: metadata.ConfigureClientQuotas.$Shape|null;
          createDelegationToken?: metadata.DelegationToken.$Shape|null;
          renewDelegationToken?: metadata.RenewDelegationToken.$Shape|null;
          expireDelegationToken?: metadata.ExpireDelegationToken.$Shape|null;
          $unknowns?: Uint8Array[];
        } & (
          ({ kind?: undefined; registerBroker?: null; updateBroker?: null; fenceBroker?: null; unfenceBroker?: null; drainBroker?: null; unregisterBroker?: null; createTopic?: null; deleteTopic?: null; configureTopic?: null; configureBroker?: null; addPartitions?: null; changePartition?: null; electPreferredLeaders?: null; beginReassignment?: null; finishReassignment?: null; cancelReassignment?: null; allocateProducerIds?: null; setFeatureLevel?: null; batch?: null; electUncleanLeaders?: null; reportLostReplicas?: null; continueWithout?: null; raiseMetadataLevel?: null; configureResource?: null; changeAccessRules?: null; changeScramCredentials?: null; configureClientQuotas?: null; createDelegationToken?: null; renewDelegationToken?: null; expireDelegationToken?: null }|{ kind?: "registerBroker"; registerBroker: metadata.RegisterBroker.$Shape; updateBroker?: null; fenceBroker?: null; unfenceBroker?: null; drainBroker?: null; unregisterBroker?: null; createTopic?: null; deleteTopic?: null; configureTopic?: null; configureBroker?: null; addPartitions?: null; changePartition?: null; electPreferredLeaders?: null; beginReassignment?: null; finishReassignment?: null; cancelReassignment?: null; allocateProducerIds?: null; setFeatureLevel?: null; batch?: null; electUncleanLeaders?: null; reportLostReplicas?: null; continueWithout?: null; raiseMetadataLevel?: null; configureResource?: null; changeAccessRules?: null; changeScramCredentials?: null; configureClientQuotas?: null; createDelegationToken?: null; renewDelegationToken?: null; expireDelegationToken?: null }|{ kind?: "updateBroker"; registerBroker?: null; updateBroker: metadata.UpdateBroker.$Shape; fenceBroker?: null; unfenceBroker?: null; drainBroker?: null; unregisterBroker?: null; createTopic?: null; deleteTopic?: null; configureTopic?: null; configureBroker?: null; addPartitions?: null; changePartition?: null; electPreferredLeaders?: null; beginReassignment?: null; finishReassignment?: null; cancelReassignment?: null; allocateProducerIds?: null; setFeatureLevel?: null; batch?: null; electUncleanLeaders?: null; reportLostReplicas?: null; continueWithout?: null; raiseMetadataLevel?: null; configureResource?: null; changeAccessRules?: null; changeScramCredentials?: null; configureClientQuotas?: null; createDelegationToken?: null; renewDelegationToken?: null; expireDelegationToken?: null }|{ kind?: "fenceBroker"; registerBroker?: null; updateBroker?: null; fenceBroker: metadata.BrokerIdentity.$Shape; unfenceBroker?: null; drainBroker?: null; unregisterBroker?: null; createTopic?: null; deleteTopic?: null; configureTopic?: null; configureBroker?: null; addPartitions?: null; changePartition?: null; electPreferredLeaders?: null; beginReassignment?: null; finishReassignment?: null; cancelReassignment?: null; allocateProducerIds?: null; setFeatureLevel?: null; batch?: null; electUncleanLeaders?: null; reportLostReplicas?: null; continueWithout?: null; raiseMetadataLevel?: null; configureResource?: null; changeAccessRules?: null; changeScramCredentials?: null; configureClientQuotas?: null; createDelegationToken?: null; renewDelegationToken?: null; expireDelegationToken?: null }|{ kind?: "unfenceBroker"; registerBroker?: null; updateBroker?: null; fenceBroker?: null; unfenceBroker: metadata.BrokerIdentity.$Shape; drainBroker?: null; unregisterBroker?: null; createTopic?: null; deleteTopic?: null; configureTopic?: null; configureBroker?: null; addPartitions?: null; changePartition?: null; electPreferredLeaders?: null; beginReassignment?: null; finishReassignment?: null; cancelReassignment?: null; allocateProducerIds?: null; setFeatureLevel?: null; batch?: null; electUncleanLeaders?: null; reportLostReplicas?: null; continueWithout?: null; raiseMetadataLevel?: null; configureResource?: null; changeAccessRules?: null; changeScramCredentials?: null; configureClientQuotas?: null; createDelegationToken?: null; renewDelegationToken?: null; expireDelegationToken?: null }|{ kind?: "drainBroker"; registerBroker?: null; updateBroker?: null; fenceBroker?: null; unfenceBroker?: null; drainBroker: metadata.BrokerIdentity.$Shape; unregisterBroker?: null; createTopic?: null; deleteTopic?: null; configureTopic?: null; configureBroker?: null; addPartitions?: null; changePartition?: null; electPreferredLeaders?: null; beginReassignment?: null; finishReassignment?: null; cancelReassignment?: null; allocateProducerIds?: null; setFeatureLevel?: null; batch?: null; electUncleanLeaders?: null; reportLostReplicas?: null; continueWithout?: null; raiseMetadataLevel?: null; configureResource?: null; changeAccessRules?: null; changeScramCredentials?: null; configureClientQuotas?: null; createDelegationToken?: null; renewDelegationToken?: null; expireDelegationToken?: null }|{ kind?: "unregisterBroker"; registerBroker?: null; updateBroker?: null; fenceBroker?: null; unfenceBroker?: null; drainBroker?: null; unregisterBroker: metadata.UnregisterBroker.$Shape; createTopic?: null; deleteTopic?: null; configureTopic?: null; configureBroker?: null; addPartitions?: null; changePartition?: null; electPreferredLeaders?: null; beginReassignment?: null; finishReassignment?: null; cancelReassignment?: null; allocateProducerIds?: null; setFeatureLevel?: null; batch?: null; electUncleanLeaders?: null; reportLostReplicas?: null; continueWithout?: null; raiseMetadataLevel?: null; configureResource?: null; changeAccessRules?: null; changeScramCredentials?: null; configureClientQuotas?: null; createDelegationToken?: null; renewDelegationToken?: null; expireDelegationToken?: null }|{ kind?: "createTopic"; registerBroker?: null; updateBroker?: null; fenceBroker?: null; unfenceBroker?: null; drainBroker?: null; unregisterBroker?: null; createTopic: metadata.CreateTopic.$Shape; deleteTopic?: null; configureTopic?: null; configureBroker?: null; addPartitions?: null; changePartition?: null; electPreferredLeaders?: null; beginReassignment?: null; finishReassignment?: null; cancelReassignment?: null; allocateProducerIds?: null; setFeatureLevel?: null; batch?: null; electUncleanLeaders?: null; reportLostReplicas?: null; continueWithout?: null; raiseMetadataLevel?: null; configureResource?: null; changeAccessRules?: null; changeScramCredentials?: null; configureClientQuotas?: null; createDelegationToken?: null; renewDelegationToken?: null; expireDelegationToken?: null }|{ kind?: "deleteTopic"; registerBroker?: null; updateBroker?: null; fenceBroker?: null; unfenceBroker?: null; drainBroker?: null; unregisterBroker?: null; createTopic?: null; deleteTopic: metadata.DeleteTopic.$Shape; configureTopic?: null; configureBroker?: null; addPartitions?: null; changePartition?: null; electPreferredLeaders?: null; beginReassignment?: null; finishReassignment?: null; cancelReassignment?: null; allocateProducerIds?: null; setFeatureLevel?: null; batch?: null; electUncleanLeaders?: null; reportLostReplicas?: null; continueWithout?: null; raiseMetadataLevel?: null; configureResource?: null; changeAccessRules?: null; changeScramCredentials?: null; configureClientQuotas?: null; createDelegationToken?: null; renewDelegationToken?: null; expireDelegationToken?: null }|{ kind?: "configureTopic"; registerBroker?: null; updateBroker?: null; fenceBroker?: null; unfenceBroker?: null; drainBroker?: null; unregisterBroker?: null; createTopic?: null; deleteTopic?: null; configureTopic: metadata.ConfigureTopic.$Shape; configureBroker?: null; addPartitions?: null; changePartition?: null; electPreferredLeaders?: null; beginReassignment?: null; finishReassignment?: null; cancelReassignment?: null; allocateProducerIds?: null; setFeatureLevel?: null; batch?: null; electUncleanLeaders?: null; reportLostReplicas?: null; continueWithout?: null; raiseMetadataLevel?: null; configureResource?: null; changeAccessRules?: null; changeScramCredentials?: null; configureClientQuotas?: null; createDelegationToken?: null; renewDelegationToken?: null; expireDelegationToken?: null }|{ kind?: "configureBroker"; registerBroker?: null; updateBroker?: null; fenceBroker?: null; unfenceBroker?: null; drainBroker?: null; unregisterBroker?: null; createTopic?: null; deleteTopic?: null; configureTopic?: null; configureBroker: metadata.ConfigureBroker.$Shape; addPartitions?: null; changePartition?: null; electPreferredLeaders?: null; beginReassignment?: null; finishReassignment?: null; cancelReassignment?: null; allocateProducerIds?: null; setFeatureLevel?: null; batch?: null; electUncleanLeaders?: null; reportLostReplicas?: null; continueWithout?: null; raiseMetadataLevel?: null; configureResource?: null; changeAccessRules?: null; changeScramCredentials?: null; configureClientQuotas?: null; createDelegationToken?: null; renewDelegationToken?: null; expireDelegationToken?: null }|{ kind?: "addPartitions"; registerBroker?: null; updateBroker?: null; fenceBroker?: null; unfenceBroker?: null; drainBroker?: null; unregisterBroker?: null; createTopic?: null; deleteTopic?: null; configureTopic?: null; configureBroker?: null; addPartitions: metadata.AddPartitions.$Shape; changePartition?: null; electPreferredLeaders?: null; beginReassignment?: null; finishReassignment?: null; cancelReassignment?: null; allocateProducerIds?: null; setFeatureLevel?: null; batch?: null; electUncleanLeaders?: null; reportLostReplicas?: null; continueWithout?: null; raiseMetadataLevel?: null; configureResource?: null; changeAccessRules?: null; changeScramCredentials?: null; configureClientQuotas?: null; createDelegationToken?: null; renewDelegationToken?: null; expireDelegationToken?: null }|{ kind?: "changePartition"; registerBroker?: null; updateBroker?: null; fenceBroker?: null; unfenceBroker?: null; drainBroker?: null; unregisterBroker?: null; createTopic?: null; deleteTopic?: null; configureTopic?: null; configureBroker?: null; addPartitions?: null; changePartition: metadata.ChangePartition.$Shape; electPreferredLeaders?: null; beginReassignment?: null; finishReassignment?: null; cancelReassignment?: null; allocateProducerIds?: null; setFeatureLevel?: null; batch?: null; electUncleanLeaders?: null; reportLostReplicas?: null; continueWithout?: null; raiseMetadataLevel?: null; configureResource?: null; changeAccessRules?: null; changeScramCredentials?: null; configureClientQuotas?: null; createDelegationToken?: null; renewDelegationToken?: null; expireDelegationToken?: null }|{ kind?: "electPreferredLeaders"; registerBroker?: null; updateBroker?: null; fenceBroker?: null; unfenceBroker?: null; drainBroker?: null; unregisterBroker?: null; createTopic?: null; deleteTopic?: null; configureTopic?: null; configureBroker?: null; addPartitions?: null; changePartition?: null; electPreferredLeaders: metadata.ElectPreferredLeaders.$Shape; beginReassignment?: null; finishReassignment?: null; cancelReassignment?: null; allocateProducerIds?: null; setFeatureLevel?: null; batch?: null; electUncleanLeaders?: null; reportLostReplicas?: null; continueWithout?: null; raiseMetadataLevel?: null; configureResource?: null; changeAccessRules?: null; changeScramCredentials?: null; configureClientQuotas?: null; createDelegationToken?: null; renewDelegationToken?: null; expireDelegationToken?: null }|{ kind?: "beginReassignment"; registerBroker?: null; updateBroker?: null; fenceBroker?: null; unfenceBroker?: null; drainBroker?: null; unregisterBroker?: null; createTopic?: null; deleteTopic?: null; configureTopic?: null; configureBroker?: null; addPartitions?: null; changePartition?: null; electPreferredLeaders?: null; beginReassignment: metadata.BeginReassignment.$Shape; finishReassignment?: null; cancelReassignment?: null; allocateProducerIds?: null; setFeatureLevel?: null; batch?: null; electUncleanLeaders?: null; reportLostReplicas?: null; continueWithout?: null; raiseMetadataLevel?: null; configureResource?: null; changeAccessRules?: null; changeScramCredentials?: null; configureClientQuotas?: null; createDelegationToken?: null; renewDelegationToken?: null; expireDelegationToken?: null }|{ kind?: "finishReassignment"; registerBroker?: null; updateBroker?: null; fenceBroker?: null; unfenceBroker?: null; drainBroker?: null; unregisterBroker?: null; createTopic?: null; deleteTopic?: null; configureTopic?: null; configureBroker?: null; addPartitions?: null; changePartition?: null; electPreferredLeaders?: null; beginReassignment?: null; finishReassignment: metadata.TopicPartition.$Shape; cancelReassignment?: null; allocateProducerIds?: null; setFeatureLevel?: null; batch?: null; electUncleanLeaders?: null; reportLostReplicas?: null; continueWithout?: null; raiseMetadataLevel?: null; configureResource?: null; changeAccessRules?: null; changeScramCredentials?: null; configureClientQuotas?: null; createDelegationToken?: null; renewDelegationToken?: null; expireDelegationToken?: null }|{ kind?: "cancelReassignment"; registerBroker?: null; updateBroker?: null; fenceBroker?: null; unfenceBroker?: null; drainBroker?: null; unregisterBroker?: null; createTopic?: null; deleteTopic?: null; configureTopic?: null; configureBroker?: null; addPartitions?: null; changePartition?: null; electPreferredLeaders?: null; beginReassignment?: null; finishReassignment?: null; cancelReassignment: metadata.TopicPartition.$Shape; allocateProducerIds?: null; setFeatureLevel?: null; batch?: null; electUncleanLeaders?: null; reportLostReplicas?: null; continueWithout?: null; raiseMetadataLevel?: null; configureResource?: null; changeAccessRules?: null; changeScramCredentials?: null; configureClientQuotas?: null; createDelegationToken?: null; renewDelegationToken?: null; expireDelegationToken?: null }|{ kind?: "allocateProducerIds"; registerBroker?: null; updateBroker?: null; fenceBroker?: null; unfenceBroker?: null; drainBroker?: null; unregisterBroker?: null; createTopic?: null; deleteTopic?: null; configureTopic?: null; configureBroker?: null; addPartitions?: null; changePartition?: null; electPreferredLeaders?: null; beginReassignment?: null; finishReassignment?: null; cancelReassignment?: null; allocateProducerIds: metadata.AllocateProducerIds.$Shape; setFeatureLevel?: null; batch?: null; electUncleanLeaders?: null; reportLostReplicas?: null; continueWithout?: null; raiseMetadataLevel?: null; configureResource?: null; changeAccessRules?: null; changeScramCredentials?: null; configureClientQuotas?: null; createDelegationToken?: null; renewDelegationToken?: null; expireDelegationToken?: null }|{ kind?: "setFeatureLevel"; registerBroker?: null; updateBroker?: null; fenceBroker?: null; unfenceBroker?: null; drainBroker?: null; unregisterBroker?: null; createTopic?: null; deleteTopic?: null; configureTopic?: null; configureBroker?: null; addPartitions?: null; changePartition?: null; electPreferredLeaders?: null; beginReassignment?: null; finishReassignment?: null; cancelReassignment?: null; allocateProducerIds?: null; setFeatureLevel: metadata.SetFeatureLevel.$Shape; batch?: null; electUncleanLeaders?: null; reportLostReplicas?: null; continueWithout?: null; raiseMetadataLevel?: null; configureResource?: null; changeAccessRules?: null; changeScramCredentials?: null; configureClientQuotas?: null; createDelegationToken?: null; renewDelegationToken?: null; expireDelegationToken?: null }|{ kind?: "batch"; registerBroker?: null; updateBroker?: null; fenceBroker?: null; unfenceBroker?: null; drainBroker?: null; unregisterBroker?: null; createTopic?: null; deleteTopic?: null; configureTopic?: null; configureBroker?: null; addPartitions?: null; changePartition?: null; electPreferredLeaders?: null; beginReassignment?: null; finishReassignment?: null; cancelReassignment?: null; allocateProducerIds?: null; setFeatureLevel?: null; batch: metadata.Batch.$Shape; electUncleanLeaders?: null; reportLostReplicas?: null; continueWithout?: null; raiseMetadataLevel?: null; configureResource?: null; changeAccessRules?: null; changeScramCredentials?: null; configureClientQuotas?: null; createDelegationToken?: null; renewDelegationToken?: null; expireDelegationToken?: null }|{ kind?: "electUncleanLeaders"; registerBroker?: null; updateBroker?: null; fenceBroker?: null; unfenceBroker?: null; drainBroker?: null; unregisterBroker?: null; createTopic?: null; deleteTopic?: null; configureTopic?: null; configureBroker?: null; addPartitions?: null; changePartition?: null; electPreferredLeaders?: null; beginReassignment?: null; finishReassignment?: null; cancelReassignment?: null; allocateProducerIds?: null; setFeatureLevel?: null; batch?: null; electUncleanLeaders: metadata.ElectUncleanLeaders.$Shape; reportLostReplicas?: null; continueWithout?: null; raiseMetadataLevel?: null; configureResource?: null; changeAccessRules?: null; changeScramCredentials?: null; configureClientQuotas?: null; createDelegationToken?: null; renewDelegationToken?: null; expireDelegationToken?: null }|{ kind?: "reportLostReplicas"; registerBroker?: null; updateBroker?: null; fenceBroker?: null; unfenceBroker?: null; drainBroker?: null; unregisterBroker?: null; createTopic?: null; deleteTopic?: null; configureTopic?: null; configureBroker?: null; addPartitions?: null; changePartition?: null; electPreferredLeaders?: null; beginReassignment?: null; finishReassignment?: null; cancelReassignment?: null; allocateProducerIds?: null; setFeatureLevel?: null; batch?: null; electUncleanLeaders?: null; reportLostReplicas: metadata.ReportLostReplicas.$Shape; continueWithout?: null; raiseMetadataLevel?: null; configureResource?: null; changeAccessRules?: null; changeScramCredentials?: null; configureClientQuotas?: null; createDelegationToken?: null; renewDelegationToken?: null; expireDelegationToken?: null }|{ kind?: "continueWithout"; registerBroker?: null; updateBroker?: null; fenceBroker?: null; unfenceBroker?: null; drainBroker?: null; unregisterBroker?: null; createTopic?: null; deleteTopic?: null; configureTopic?: null; configureBroker?: null; addPartitions?: null; changePartition?: null; electPreferredLeaders?: null; beginReassignment?: null; finishReassignment?: null; cancelReassignment?: null; allocateProducerIds?: null; setFeatureLevel?: null; batch?: null; electUncleanLeaders?: null; reportLostReplicas?: null; continueWithout: metadata.ContinueWithout.$Shape; raiseMetadataLevel?: null; configureResource?: null; changeAccessRules?: null; changeScramCredentials?: null; configureClientQuotas?: null; createDelegationToken?: null; renewDelegationToken?: null; expireDelegationToken?: null }|{ kind?: "raiseMetadataLevel"; registerBroker?: null; updateBroker?: null; fenceBroker?: null; unfenceBroker?: null; drainBroker?: null; unregisterBroker?: null; createTopic?: null; deleteTopic?: null; configureTopic?: null; configureBroker?: null; addPartitions?: null; changePartition?: null; electPreferredLeaders?: null; beginReassignment?: null; finishReassignment?: null; cancelReassignment?: null; allocateProducerIds?: null; setFeatureLevel?: null; batch?: null; electUncleanLeaders?: null; reportLostReplicas?: null; continueWithout?: null; raiseMetadataLevel: metadata.RaiseMetadataLevel.$Shape; configureResource?: null; changeAccessRules?: null; changeScramCredentials?: null; configureClientQuotas?: null; createDelegationToken?: null; renewDelegationToken?: null; expireDelegationToken?: null }|{ kind?: "configureResource"; registerBroker?: null; updateBroker?: null; fenceBroker?: null; unfenceBroker?: null; drainBroker?: null; unregisterBroker?: null; createTopic?: null; deleteTopic?: null; configureTopic?: null; configureBroker?: null; addPartitions?: null; changePartition?: null; electPreferredLeaders?: null; beginReassignment?: null; finishReassignment?: null; cancelReassignment?: null; allocateProducerIds?: null; setFeatureLevel?: null; batch?: null; electUncleanLeaders?: null; reportLostReplicas?: null; continueWithout?: null; raiseMetadataLevel?: null; configureResource: metadata.ConfigureResource.$Shape; changeAccessRules?: null; changeScramCredentials?: null; configureClientQuotas?: null; createDelegationToken?: null; renewDelegationToken?: null; expireDelegationToken?: null }|{ kind?: "changeAccessRules"; registerBroker?: null; updateBroker?: null; fenceBroker?: null; unfenceBroker?: null; drainBroker?: null; unregisterBroker?: null; createTopic?: null; deleteTopic?: null; configureTopic?: null; configureBroker?: null; addPartitions?: null; changePartition?: null; electPreferredLeaders?: null; beginReassignment?: null; finishReassignment?: null; cancelReassignment?: null; allocateProducerIds?: null; setFeatureLevel?: null; batch?: null; electUncleanLeaders?: null; reportLostReplicas?: null; continueWithout?: null; raiseMetadataLevel?: null; configureResource?: null; changeAccessRules: metadata.ChangeAccessRules.$Shape; changeScramCredentials?: null; configureClientQuotas?: null; createDelegationToken?: null; renewDelegationToken?: null; expireDelegationToken?: null }|{ kind?: "changeScramCredentials"; registerBroker?: null; updateBroker?: null; fenceBroker?: null; unfenceBroker?: null; drainBroker?: null; unregisterBroker?: null; createTopic?: null; deleteTopic?: null; configureTopic?: null; configureBroker?: null; addPartitions?: null; changePartition?: null; electPreferredLeaders?: null; beginReassignment?: null; finishReassignment?: null; cancelReassignment?: null; allocateProducerIds?: null; setFeatureLevel?: null; batch?: null; electUncleanLeaders?: null; reportLostReplicas?: null; continueWithout?: null; raiseMetadataLevel?: null; configureResource?: null; changeAccessRules?: null; changeScramCredentials: metadata.ChangeScramCredentials.$Shape; configureClientQuotas?: null; createDelegationToken?: null; renewDelegationToken?: null; expireDelegationToken?: null }|{ kind?: "configureClientQuotas"; registerBroker?: null; updateBroker?: null; fenceBroker?: null; unfenceBroker?: null; drainBroker?: null; unregisterBroker?: null; createTopic?: null; deleteTopic?: null; configureTopic?: null; configureBroker?: null; addPartitions?: null; changePartition?: null; electPreferredLeaders?: null; beginReassignment?: null; finishReassignment?: null; cancelReassignment?: null; allocateProducerIds?: null; setFeatureLevel?: null; batch?: null; electUncleanLeaders?: null; reportLostReplicas?: null; continueWithout?: null; raiseMetadataLevel?: null; configureResource?: null; changeAccessRules?: null; changeScramCredentials?: null; configureClientQuotas: metadata.ConfigureClientQuotas.$Shape; createDelegationToken?: null; renewDelegationToken?: null; expireDelegationToken?: null }|{ kind?: "createDelegationToken"; registerBroker?: null; updateBroker?: null; fenceBroker?: null; unfenceBroker?: null; drainBroker?: null; unregisterBroker?: null; createTopic?: null; deleteTopic?: null; configureTopic?: null; configureBroker?: null; addPartitions?: null; changePartition?: null; electPreferredLeaders?: null; beginReassignment?: null; finishReassignment?: null; cancelReassignment?: null; allocateProducerIds?: null; setFeatureLevel?: null; batch?: null; electUncleanLeaders?: null; reportLostReplicas?: null; continueWithout?: null; raiseMetadataLevel?: null; configureResource?: null; changeAccessRules?: null; changeScramCredentials?: null; configureClientQuotas?: null; createDelegationToken: metadata.DelegationToken.$Shape; renewDelegationToken?: null; expireDelegationToken?: null }|{ kind?: "renewDelegationToken"; registerBroker?: null; updateBroker?: null; fenceBroker?: null; unfenceBroker?: null; drainBroker?: null; unregisterBroker?: null; createTopic?: null; deleteTopic?: null; configureTopic?: null; configureBroker?: null; addPartitions?: null; changePartition?: null; electPreferredLeaders?: null; beginReassignment?: null; finishReassignment?: null; cancelReassignment?: null; allocateProducerIds?: null; setFeatureLevel?: null; batch?: null; electUncleanLeaders?: null; reportLostReplicas?: null; continueWithout?: null; raiseMetadataLevel?: null; configureResource?: null; changeAccessRules?: null; changeScramCredentials?: null; configureClientQuotas?: null; createDelegationToken?: null; renewDelegationToken: metadata.RenewDelegationToken.$Shape; expireDelegationToken?: null }|{ kind?: "expireDelegationToken"; registerBroker?: null; updateBroker?: null; fenceBroker?: null; unfenceBroker?: null; drainBroker?: null; unregisterBroker?: null; createTopic?: null; deleteTopic?: null; configureTopic?: null; configureBroker?: null; addPartitions?: null; changePartition?: null; electPreferredLeaders?: null; beginReassignment?: null; finishReassignment?: null; cancelReassignment?: null; allocateProducerIds?: null; setFeatureLevel?: null; batch?: null; electUncleanLeaders?: null; reportLostReplicas?: null; continueWithout?: null; raiseMetadataLevel?: null; configureResource?: null; changeAccessRules?: null; changeScramCredentials?: null; configureClientQuotas?: null; createDelegationToken?: null; renewDelegationToken?: null; expireDelegationToken: metadata.ExpireDelegationToken.$Shape })
        );
    }

    /** BrokerStatus enum. */
    enum BrokerStatus {

        /** FENCED value */
        FENCED = 0,

        /** ACTIVE value */
        ACTIVE = 1,

        /** DRAINING value */
        DRAINING = 2
    }

    /**
     * Properties of a Registration.
     * @deprecated Use metadata.Registration.$Properties instead.
     */
    interface IRegistration extends metadata.Registration.$Properties {
    }

    /** Represents a Registration. */
    class Registration {

        /**
         * Constructs a new Registration.
         * @param [properties] Properties to set
         */
        constructor(properties?: metadata.Registration.$Properties);

        /** Unknown fields preserved while decoding when enabled */
        $unknowns?: Uint8Array[];

        /** Registration epoch. */
        epoch: number;

        /** Registration status. */
        status: metadata.BrokerStatus;

        /**
         * Encodes the specified Registration message. Does not implicitly {@link metadata.Registration.verify|verify} messages.
         * @param message Registration message or plain object to encode
         * @param [writer] Writer to encode to
         * @returns Writer
         */
        static encode(message: metadata.Registration.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

        /**
         * Decodes a Registration message from the specified reader or buffer.
         * @param reader Reader or buffer to decode from
         * @param [length] Message length if known beforehand
         * @returns {metadata.Registration & metadata.Registration.$Shape} Registration
         * @throws {Error} If the payload is not a reader or valid buffer
         * @throws {$protobuf.util.ProtocolError} If required fields are missing
         */
        static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): metadata.Registration & metadata.Registration.$Shape;
    }

    namespace Registration {

        /** Properties of a Registration. */
        interface $Properties {

            /** Registration epoch */
            epoch?: (number|null);

            /** Registration status */
            status?: (metadata.BrokerStatus|null);

            /** Unknown fields preserved while decoding when enabled */
            $unknowns?: Uint8Array[];
        }

        /** Shape of a Registration. */
        type $Shape = metadata.Registration.$Properties;
    }

    /**
     * Properties of a Done.
     * @deprecated Use metadata.Done.$Properties instead.
     */
    interface IDone extends metadata.Done.$Properties {
    }

    /** Represents a Done. */
    class Done {

        /**
         * Constructs a new Done.
         * @param [properties] Properties to set
         */
        constructor(properties?: metadata.Done.$Properties);

        /** Unknown fields preserved while decoding when enabled */
        $unknowns?: Uint8Array[];

        /**
         * Encodes the specified Done message. Does not implicitly {@link metadata.Done.verify|verify} messages.
         * @param message Done message or plain object to encode
         * @param [writer] Writer to encode to
         * @returns Writer
         */
        static encode(message: metadata.Done.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

        /**
         * Decodes a Done message from the specified reader or buffer.
         * @param reader Reader or buffer to decode from
         * @param [length] Message length if known beforehand
         * @returns {metadata.Done & metadata.Done.$Shape} Done
         * @throws {Error} If the payload is not a reader or valid buffer
         * @throws {$protobuf.util.ProtocolError} If required fields are missing
         */
        static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): metadata.Done & metadata.Done.$Shape;
    }

    namespace Done {

        /** Properties of a Done. */
        interface $Properties {

            /** Unknown fields preserved while decoding when enabled */
            $unknowns?: Uint8Array[];
        }

        /** Shape of a Done. */
        type $Shape = metadata.Done.$Properties;
    }

    /**
     * Properties of a LeaderMoves.
     * @deprecated Use metadata.LeaderMoves.$Properties instead.
     */
    interface ILeaderMoves extends metadata.LeaderMoves.$Properties {
    }

    /** Represents a LeaderMoves. */
    class LeaderMoves {

        /**
         * Constructs a new LeaderMoves.
         * @param [properties] Properties to set
         */
        constructor(properties?: metadata.LeaderMoves.$Properties);

        /** Unknown fields preserved while decoding when enabled */
        $unknowns?: Uint8Array[];

        /** LeaderMoves movedLeaderCount. */
        movedLeaderCount: number;

        /** LeaderMoves leaderlessCount. */
        leaderlessCount: number;

        /**
         * Encodes the specified LeaderMoves message. Does not implicitly {@link metadata.LeaderMoves.verify|verify} messages.
         * @param message LeaderMoves message or plain object to encode
         * @param [writer] Writer to encode to
         * @returns Writer
         */
        static encode(message: metadata.LeaderMoves.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

        /**
         * Decodes a LeaderMoves message from the specified reader or buffer.
         * @param reader Reader or buffer to decode from
         * @param [length] Message length if known beforehand
         * @returns {metadata.LeaderMoves & metadata.LeaderMoves.$Shape} LeaderMoves
         * @throws {Error} If the payload is not a reader or valid buffer
         * @throws {$protobuf.util.ProtocolError} If required fields are missing
         */
        static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): metadata.LeaderMoves & metadata.LeaderMoves.$Shape;
    }

    namespace LeaderMoves {

        /** Properties of a LeaderMoves. */
        interface $Properties {

            /** LeaderMoves movedLeaderCount */
            movedLeaderCount?: (number|null);

            /** LeaderMoves leaderlessCount */
            leaderlessCount?: (number|null);

            /** Unknown fields preserved while decoding when enabled */
            $unknowns?: Uint8Array[];
        }

        /** Shape of a LeaderMoves. */
        type $Shape = metadata.LeaderMoves.$Properties;
    }

    /**
     * Properties of a CreatedTopic.
     * @deprecated Use metadata.CreatedTopic.$Properties instead.
     */
    interface ICreatedTopic extends metadata.CreatedTopic.$Properties {
    }

    /** Represents a CreatedTopic. */
    class CreatedTopic {

        /**
         * Constructs a new CreatedTopic.
         * @param [properties] Properties to set
         */
        constructor(properties?: metadata.CreatedTopic.$Properties);

        /** Unknown fields preserved while decoding when enabled */
        $unknowns?: Uint8Array[];

        /** CreatedTopic topicId. */
        topicId: string;

        /** CreatedTopic partitionCount. */
        partitionCount: number;

        /** CreatedTopic replicationFactor. */
        replicationFactor: number;

        /**
         * Encodes the specified CreatedTopic message. Does not implicitly {@link metadata.CreatedTopic.verify|verify} messages.
         * @param message CreatedTopic message or plain object to encode
         * @param [writer] Writer to encode to
         * @returns Writer
         */
        static encode(message: metadata.CreatedTopic.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

        /**
         * Decodes a CreatedTopic message from the specified reader or buffer.
         * @param reader Reader or buffer to decode from
         * @param [length] Message length if known beforehand
         * @returns {metadata.CreatedTopic & metadata.CreatedTopic.$Shape} CreatedTopic
         * @throws {Error} If the payload is not a reader or valid buffer
         * @throws {$protobuf.util.ProtocolError} If required fields are missing
         */
        static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): metadata.CreatedTopic & metadata.CreatedTopic.$Shape;
    }

    namespace CreatedTopic {

        /** Properties of a CreatedTopic. */
        interface $Properties {

            /** CreatedTopic topicId */
            topicId?: (string|null);

            /** CreatedTopic partitionCount */
            partitionCount?: (number|null);

            /** CreatedTopic replicationFactor */
            replicationFactor?: (number|null);

            /** Unknown fields preserved while decoding when enabled */
            $unknowns?: Uint8Array[];
        }

        /** Shape of a CreatedTopic. */
        type $Shape = metadata.CreatedTopic.$Properties;
    }

    /**
     * Properties of a DeletedTopic.
     * @deprecated Use metadata.DeletedTopic.$Properties instead.
     */
    interface IDeletedTopic extends metadata.DeletedTopic.$Properties {
    }

    /** Represents a DeletedTopic. */
    class DeletedTopic {

        /**
         * Constructs a new DeletedTopic.
         * @param [properties] Properties to set
         */
        constructor(properties?: metadata.DeletedTopic.$Properties);

        /** Unknown fields preserved while decoding when enabled */
        $unknowns?: Uint8Array[];

        /** DeletedTopic topicId. */
        topicId: string;

        /**
         * Encodes the specified DeletedTopic message. Does not implicitly {@link metadata.DeletedTopic.verify|verify} messages.
         * @param message DeletedTopic message or plain object to encode
         * @param [writer] Writer to encode to
         * @returns Writer
         */
        static encode(message: metadata.DeletedTopic.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

        /**
         * Decodes a DeletedTopic message from the specified reader or buffer.
         * @param reader Reader or buffer to decode from
         * @param [length] Message length if known beforehand
         * @returns {metadata.DeletedTopic & metadata.DeletedTopic.$Shape} DeletedTopic
         * @throws {Error} If the payload is not a reader or valid buffer
         * @throws {$protobuf.util.ProtocolError} If required fields are missing
         */
        static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): metadata.DeletedTopic & metadata.DeletedTopic.$Shape;
    }

    namespace DeletedTopic {

        /** Properties of a DeletedTopic. */
        interface $Properties {

            /** DeletedTopic topicId */
            topicId?: (string|null);

            /** Unknown fields preserved while decoding when enabled */
            $unknowns?: Uint8Array[];
        }

        /** Shape of a DeletedTopic. */
        type $Shape = metadata.DeletedTopic.$Properties;
    }

    /**
     * Properties of an AddedPartitions.
     * @deprecated Use metadata.AddedPartitions.$Properties instead.
     */
    interface IAddedPartitions extends metadata.AddedPartitions.$Properties {
    }

    /** Represents an AddedPartitions. */
    class AddedPartitions {

        /**
         * Constructs a new AddedPartitions.
         * @param [properties] Properties to set
         */
        constructor(properties?: metadata.AddedPartitions.$Properties);

        /** Unknown fields preserved while decoding when enabled */
        $unknowns?: Uint8Array[];

        /** AddedPartitions partitionCount. */
        partitionCount: number;

        /**
         * Encodes the specified AddedPartitions message. Does not implicitly {@link metadata.AddedPartitions.verify|verify} messages.
         * @param message AddedPartitions message or plain object to encode
         * @param [writer] Writer to encode to
         * @returns Writer
         */
        static encode(message: metadata.AddedPartitions.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

        /**
         * Decodes an AddedPartitions message from the specified reader or buffer.
         * @param reader Reader or buffer to decode from
         * @param [length] Message length if known beforehand
         * @returns {metadata.AddedPartitions & metadata.AddedPartitions.$Shape} AddedPartitions
         * @throws {Error} If the payload is not a reader or valid buffer
         * @throws {$protobuf.util.ProtocolError} If required fields are missing
         */
        static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): metadata.AddedPartitions & metadata.AddedPartitions.$Shape;
    }

    namespace AddedPartitions {

        /** Properties of an AddedPartitions. */
        interface $Properties {

            /** AddedPartitions partitionCount */
            partitionCount?: (number|null);

            /** Unknown fields preserved while decoding when enabled */
            $unknowns?: Uint8Array[];
        }

        /** Shape of an AddedPartitions. */
        type $Shape = metadata.AddedPartitions.$Properties;
    }

    /**
     * Properties of a ChangedPartition.
     * @deprecated Use metadata.ChangedPartition.$Properties instead.
     */
    interface IChangedPartition extends metadata.ChangedPartition.$Properties {
    }

    /** Represents a ChangedPartition. */
    class ChangedPartition {

        /**
         * Constructs a new ChangedPartition.
         * @param [properties] Properties to set
         */
        constructor(properties?: metadata.ChangedPartition.$Properties);

        /** Unknown fields preserved while decoding when enabled */
        $unknowns?: Uint8Array[];

        /** ChangedPartition partitionEpoch. */
        partitionEpoch: number;

        /** ChangedPartition leaderEpoch. */
        leaderEpoch: number;

        /** ChangedPartition leader. */
        leader?: (number|null);

        /** ChangedPartition isr. */
        isr: number[];

        /**
         * Encodes the specified ChangedPartition message. Does not implicitly {@link metadata.ChangedPartition.verify|verify} messages.
         * @param message ChangedPartition message or plain object to encode
         * @param [writer] Writer to encode to
         * @returns Writer
         */
        static encode(message: metadata.ChangedPartition.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

        /**
         * Decodes a ChangedPartition message from the specified reader or buffer.
         * @param reader Reader or buffer to decode from
         * @param [length] Message length if known beforehand
         * @returns {metadata.ChangedPartition & metadata.ChangedPartition.$Shape} ChangedPartition
         * @throws {Error} If the payload is not a reader or valid buffer
         * @throws {$protobuf.util.ProtocolError} If required fields are missing
         */
        static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): metadata.ChangedPartition & metadata.ChangedPartition.$Shape;
    }

    namespace ChangedPartition {

        /** Properties of a ChangedPartition. */
        interface $Properties {

            /** ChangedPartition partitionEpoch */
            partitionEpoch?: (number|null);

            /** ChangedPartition leaderEpoch */
            leaderEpoch?: (number|null);

            /** ChangedPartition leader */
            leader?: (number|null);

            /** ChangedPartition isr */
            isr?: (number[]|null);

            /** Unknown fields preserved while decoding when enabled */
            $unknowns?: Uint8Array[];
        }

        /** Shape of a ChangedPartition. */
        type $Shape = metadata.ChangedPartition.$Properties;
    }

    /** Election enum. */
    enum Election {

        /** ELECTED value */
        ELECTED = 0,

        /** NOT_NEEDED value */
        NOT_NEEDED = 1,

        /** NOT_AVAILABLE value */
        NOT_AVAILABLE = 2,

        /** UNKNOWN_PARTITION value */
        UNKNOWN_PARTITION = 3
    }

    /**
     * Properties of an ElectionOutcome.
     * @deprecated Use metadata.ElectionOutcome.$Properties instead.
     */
    interface IElectionOutcome extends metadata.ElectionOutcome.$Properties {
    }

    /** Represents an ElectionOutcome. */
    class ElectionOutcome {

        /**
         * Constructs a new ElectionOutcome.
         * @param [properties] Properties to set
         */
        constructor(properties?: metadata.ElectionOutcome.$Properties);

        /** Unknown fields preserved while decoding when enabled */
        $unknowns?: Uint8Array[];

        /** ElectionOutcome name. */
        name: string;

        /** ElectionOutcome partition. */
        partition: number;

        /** ElectionOutcome outcome. */
        outcome: metadata.Election;

        /**
         * Encodes the specified ElectionOutcome message. Does not implicitly {@link metadata.ElectionOutcome.verify|verify} messages.
         * @param message ElectionOutcome message or plain object to encode
         * @param [writer] Writer to encode to
         * @returns Writer
         */
        static encode(message: metadata.ElectionOutcome.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

        /**
         * Decodes an ElectionOutcome message from the specified reader or buffer.
         * @param reader Reader or buffer to decode from
         * @param [length] Message length if known beforehand
         * @returns {metadata.ElectionOutcome & metadata.ElectionOutcome.$Shape} ElectionOutcome
         * @throws {Error} If the payload is not a reader or valid buffer
         * @throws {$protobuf.util.ProtocolError} If required fields are missing
         */
        static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): metadata.ElectionOutcome & metadata.ElectionOutcome.$Shape;
    }

    namespace ElectionOutcome {

        /** Properties of an ElectionOutcome. */
        interface $Properties {

            /** ElectionOutcome name */
            name?: (string|null);

            /** ElectionOutcome partition */
            partition?: (number|null);

            /** ElectionOutcome outcome */
            outcome?: (metadata.Election|null);

            /** Unknown fields preserved while decoding when enabled */
            $unknowns?: Uint8Array[];
        }

        /** Shape of an ElectionOutcome. */
        type $Shape = metadata.ElectionOutcome.$Properties;
    }

    /**
     * Properties of an Elections.
     * @deprecated Use metadata.Elections.$Properties instead.
     */
    interface IElections extends metadata.Elections.$Properties {
    }

    /** Represents an Elections. */
    class Elections {

        /**
         * Constructs a new Elections.
         * @param [properties] Properties to set
         */
        constructor(properties?: metadata.Elections.$Properties);

        /** Unknown fields preserved while decoding when enabled */
        $unknowns?: Uint8Array[];

        /** Elections elections. */
        elections: metadata.ElectionOutcome.$Properties[];

        /**
         * Encodes the specified Elections message. Does not implicitly {@link metadata.Elections.verify|verify} messages.
         * @param message Elections message or plain object to encode
         * @param [writer] Writer to encode to
         * @returns Writer
         */
        static encode(message: metadata.Elections.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

        /**
         * Decodes an Elections message from the specified reader or buffer.
         * @param reader Reader or buffer to decode from
         * @param [length] Message length if known beforehand
         * @returns {metadata.Elections & metadata.Elections.$Shape} Elections
         * @throws {Error} If the payload is not a reader or valid buffer
         * @throws {$protobuf.util.ProtocolError} If required fields are missing
         */
        static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): metadata.Elections & metadata.Elections.$Shape;
    }

    namespace Elections {

        /** Properties of an Elections. */
        interface $Properties {

            /** Elections elections */
            elections?: (metadata.ElectionOutcome.$Properties[]|null);

            /** Unknown fields preserved while decoding when enabled */
            $unknowns?: Uint8Array[];
        }

        /** Shape of an Elections. */
        type $Shape = metadata.Elections.$Properties;
    }

    /**
     * Properties of a ProducerIdBlock.
     * @deprecated Use metadata.ProducerIdBlock.$Properties instead.
     */
    interface IProducerIdBlock extends metadata.ProducerIdBlock.$Properties {
    }

    /** Represents a ProducerIdBlock. */
    class ProducerIdBlock {

        /**
         * Constructs a new ProducerIdBlock.
         * @param [properties] Properties to set
         */
        constructor(properties?: metadata.ProducerIdBlock.$Properties);

        /** Unknown fields preserved while decoding when enabled */
        $unknowns?: Uint8Array[];

        /** ProducerIdBlock firstProducerId. */
        firstProducerId: number;

        /** ProducerIdBlock count. */
        count: number;

        /**
         * Encodes the specified ProducerIdBlock message. Does not implicitly {@link metadata.ProducerIdBlock.verify|verify} messages.
         * @param message ProducerIdBlock message or plain object to encode
         * @param [writer] Writer to encode to
         * @returns Writer
         */
        static encode(message: metadata.ProducerIdBlock.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

        /**
         * Decodes a ProducerIdBlock message from the specified reader or buffer.
         * @param reader Reader or buffer to decode from
         * @param [length] Message length if known beforehand
         * @returns {metadata.ProducerIdBlock & metadata.ProducerIdBlock.$Shape} ProducerIdBlock
         * @throws {Error} If the payload is not a reader or valid buffer
         * @throws {$protobuf.util.ProtocolError} If required fields are missing
         */
        static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): metadata.ProducerIdBlock & metadata.ProducerIdBlock.$Shape;
    }

    namespace ProducerIdBlock {

        /** Properties of a ProducerIdBlock. */
        interface $Properties {

            /** ProducerIdBlock firstProducerId */
            firstProducerId?: (number|null);

            /** ProducerIdBlock count */
            count?: (number|null);

            /** Unknown fields preserved while decoding when enabled */
            $unknowns?: Uint8Array[];
        }

        /** Shape of a ProducerIdBlock. */
        type $Shape = metadata.ProducerIdBlock.$Properties;
    }

    /**
     * Properties of a Results.
     * @deprecated Use metadata.Results.$Properties instead.
     */
    interface IResults extends metadata.Results.$Properties {
    }

    /** Represents a Results. */
    class Results {

        /**
         * Constructs a new Results.
         * @param [properties] Properties to set
         */
        constructor(properties?: metadata.Results.$Properties);

        /** Unknown fields preserved while decoding when enabled */
        $unknowns?: Uint8Array[];

        /** Results results. */
        results: metadata.Result.$Properties[];

        /**
         * Encodes the specified Results message. Does not implicitly {@link metadata.Results.verify|verify} messages.
         * @param message Results message or plain object to encode
         * @param [writer] Writer to encode to
         * @returns Writer
         */
        static encode(message: metadata.Results.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

        /**
         * Decodes a Results message from the specified reader or buffer.
         * @param reader Reader or buffer to decode from
         * @param [length] Message length if known beforehand
         * @returns {metadata.Results & metadata.Results.$Shape} Results
         * @throws {Error} If the payload is not a reader or valid buffer
         * @throws {$protobuf.util.ProtocolError} If required fields are missing
         */
        static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): metadata.Results & metadata.Results.$Shape;
    }

    namespace Results {

        /** Properties of a Results. */
        interface $Properties {

            /** Results results */
            results?: (metadata.Result.$Properties[]|null);

            /** Unknown fields preserved while decoding when enabled */
            $unknowns?: Uint8Array[];
        }

        /** Shape of a Results. */
        type $Shape = {
          results?: metadata.Result.$Shape[]|null;
          $unknowns?: Uint8Array[];
        };
    }

    /**
     * Properties of a Result.
     * @deprecated Use metadata.Result.$Properties instead.
     */
    interface IResult extends metadata.Result.$Properties {
    }

    /** Represents a Result. */
    class Result {

        /**
         * Constructs a new Result.
         * @param [properties] Properties to set
         */
        constructor(properties?: metadata.Result.$Properties);

        /** Unknown fields preserved while decoding when enabled */
        $unknowns?: Uint8Array[];

        /** Result registerBroker. */
        registerBroker?: (metadata.Registration.$Properties|null);

        /** Result updateBroker. */
        updateBroker?: (metadata.Done.$Properties|null);

        /** Result fenceBroker. */
        fenceBroker?: (metadata.LeaderMoves.$Properties|null);

        /** Result unfenceBroker. */
        unfenceBroker?: (metadata.LeaderMoves.$Properties|null);

        /** Result drainBroker. */
        drainBroker?: (metadata.LeaderMoves.$Properties|null);

        /** Result unregisterBroker. */
        unregisterBroker?: (metadata.Done.$Properties|null);

        /** Result createTopic. */
        createTopic?: (metadata.CreatedTopic.$Properties|null);

        /** Result deleteTopic. */
        deleteTopic?: (metadata.DeletedTopic.$Properties|null);

        /** Result configureTopic. */
        configureTopic?: (metadata.Done.$Properties|null);

        /** Result configureBroker. */
        configureBroker?: (metadata.Done.$Properties|null);

        /** Result addPartitions. */
        addPartitions?: (metadata.AddedPartitions.$Properties|null);

        /** Result changePartition. */
        changePartition?: (metadata.ChangedPartition.$Properties|null);

        /** Result electPreferredLeaders. */
        electPreferredLeaders?: (metadata.Elections.$Properties|null);

        /** Result beginReassignment. */
        beginReassignment?: (metadata.ChangedPartition.$Properties|null);

        /** Result finishReassignment. */
        finishReassignment?: (metadata.ChangedPartition.$Properties|null);

        /** Result cancelReassignment. */
        cancelReassignment?: (metadata.ChangedPartition.$Properties|null);

        /** Result allocateProducerIds. */
        allocateProducerIds?: (metadata.ProducerIdBlock.$Properties|null);

        /** Result setFeatureLevel. */
        setFeatureLevel?: (metadata.Done.$Properties|null);

        /** Result batch. */
        batch?: (metadata.Results.$Properties|null);

        /** Result electUncleanLeaders. */
        electUncleanLeaders?: (metadata.Elections.$Properties|null);

        /** Result reportLostReplicas. */
        reportLostReplicas?: (metadata.LeaderMoves.$Properties|null);

        /** Result continueWithout. */
        continueWithout?: (metadata.Done.$Properties|null);

        /** Result configureResource. */
        configureResource?: (metadata.Done.$Properties|null);

        /** Result changeAccessRules. */
        changeAccessRules?: (metadata.Done.$Properties|null);

        /** Result changeScramCredentials. */
        changeScramCredentials?: (metadata.Done.$Properties|null);

        /** Result configureClientQuotas. */
        configureClientQuotas?: (metadata.Done.$Properties|null);

        /** Result createDelegationToken. */
        createDelegationToken?: (metadata.Done.$Properties|null);

        /** Result renewDelegationToken. */
        renewDelegationToken?: (metadata.Done.$Properties|null);

        /** Result expireDelegationToken. */
        expireDelegationToken?: (metadata.Done.$Properties|null);

        /** Result kind. */
        kind?: ("registerBroker"|"updateBroker"|"fenceBroker"|"unfenceBroker"|"drainBroker"|"unregisterBroker"|"createTopic"|"deleteTopic"|"configureTopic"|"configureBroker"|"addPartitions"|"changePartition"|"electPreferredLeaders"|"beginReassignment"|"finishReassignment"|"cancelReassignment"|"allocateProducerIds"|"setFeatureLevel"|"batch"|"electUncleanLeaders"|"reportLostReplicas"|"continueWithout"|"configureResource"|"changeAccessRules"|"changeScramCredentials"|"configureClientQuotas"|"createDelegationToken"|"renewDelegationToken"|"expireDelegationToken");

        /**
         * Encodes the specified Result message. Does not implicitly {@link metadata.Result.verify|verify} messages.
         * @param message Result message or plain object to encode
         * @param [writer] Writer to encode to
         * @returns Writer
         */
        static encode(message: metadata.Result.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

        /**
         * Decodes a Result message from the specified reader or buffer.
         * @param reader Reader or buffer to decode from
         * @param [length] Message length if known beforehand
         * @returns {metadata.Result & metadata.Result.$Shape} Result
         * @throws {Error} If the payload is not a reader or valid buffer
         * @throws {$protobuf.util.ProtocolError} If required fields are missing
         */
        static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): metadata.Result & metadata.Result.$Shape;
    }

    namespace Result {

        /** Properties of a Result. */
        interface $Properties {

            /** Result registerBroker */
            registerBroker?: (metadata.Registration.$Properties|null);

            /** Result updateBroker */
            updateBroker?: (metadata.Done.$Properties|null);

            /** Result fenceBroker */
            fenceBroker?: (metadata.LeaderMoves.$Properties|null);

            /** Result unfenceBroker */
            unfenceBroker?: (metadata.LeaderMoves.$Properties|null);

            /** Result drainBroker */
            drainBroker?: (metadata.LeaderMoves.$Properties|null);

            /** Result unregisterBroker */
            unregisterBroker?: (metadata.Done.$Properties|null);

            /** Result createTopic */
            createTopic?: (metadata.CreatedTopic.$Properties|null);

            /** Result deleteTopic */
            deleteTopic?: (metadata.DeletedTopic.$Properties|null);

            /** Result configureTopic */
            configureTopic?: (metadata.Done.$Properties|null);

            /** Result configureBroker */
            configureBroker?: (metadata.Done.$Properties|null);

            /** Result addPartitions */
            addPartitions?: (metadata.AddedPartitions.$Properties|null);

            /** Result changePartition */
            changePartition?: (metadata.ChangedPartition.$Properties|null);

            /** Result electPreferredLeaders */
            electPreferredLeaders?: (metadata.Elections.$Properties|null);

            /** Result beginReassignment */
            beginReassignment?: (metadata.ChangedPartition.$Properties|null);

            /** Result finishReassignment */
            finishReassignment?: (metadata.ChangedPartition.$Properties|null);

            /** Result cancelReassignment */
            cancelReassignment?: (metadata.ChangedPartition.$Properties|null);

            /** Result allocateProducerIds */
            allocateProducerIds?: (metadata.ProducerIdBlock.$Properties|null);

            /** Result setFeatureLevel */
            setFeatureLevel?: (metadata.Done.$Properties|null);

            /** Result batch */
            batch?: (metadata.Results.$Properties|null);

            /** Result electUncleanLeaders */
            electUncleanLeaders?: (metadata.Elections.$Properties|null);

            /** Result reportLostReplicas */
            reportLostReplicas?: (metadata.LeaderMoves.$Properties|null);

            /** Result continueWithout */
            continueWithout?: (metadata.Done.$Properties|null);

            /** Result configureResource */
            configureResource?: (metadata.Done.$Properties|null);

            /** Result changeAccessRules */
            changeAccessRules?: (metadata.Done.$Properties|null);

            /** Result changeScramCredentials */
            changeScramCredentials?: (metadata.Done.$Properties|null);

            /** Result configureClientQuotas */
            configureClientQuotas?: (metadata.Done.$Properties|null);

            /** Result createDelegationToken */
            createDelegationToken?: (metadata.Done.$Properties|null);

            /** Result renewDelegationToken */
            renewDelegationToken?: (metadata.Done.$Properties|null);

            /** Result expireDelegationToken */
            expireDelegationToken?: (metadata.Done.$Properties|null);

            /** Result kind */
            kind?: ("registerBroker"|"updateBroker"|"fenceBroker"|"unfenceBroker"|"drainBroker"|"unregisterBroker"|"createTopic"|"deleteTopic"|"configureTopic"|"configureBroker"|"addPartitions"|"changePartition"|"electPreferredLeaders"|"beginReassignment"|"finishReassignment"|"cancelReassignment"|"allocateProducerIds"|"setFeatureLevel"|"batch"|"electUncleanLeaders"|"reportLostReplicas"|"continueWithout"|"configureResource"|"changeAccessRules"|"changeScramCredentials"|"configureClientQuotas"|"createDelegationToken"|"renewDelegationToken"|"expireDelegationToken");

            /** Unknown fields preserved while decoding when enabled */
            $unknowns?: Uint8Array[];
        }

        /** Narrowed shape of a Result. */
        type $Shape = {
          registerBroker?: metadata.Registration.$Shape|null;
          updateBroker?: metadata.Done.$Shape|null;
          fenceBroker?: metadata.LeaderMoves.$Shape|null;
          unfenceBroker?: metadata.LeaderMoves.$Shape|null;
          drainBroker?: metadata.LeaderMoves.$Shape|null;
          unregisterBroker?: metadata.Done.$Shape|null;
          createTopic?: metadata.CreatedTopic.$Shape|null;
          deleteTopic?: metadata.DeletedTopic.$Shape|null;
          configureTopic?: metadata.Done.$Shape|null;
          configureBroker?: metadata.Done.$Shape|null;
          addPartitions?: metadata.AddedPartitions.$Shape|null;
          changePartition?: metadata.ChangedPartition.$Shape|null;
          electPreferredLeaders?: metadata.Elections.$Shape|null;
          beginReassignment?: metadata.ChangedPartition.$Shape|null;
          finishReassignment?: metadata.ChangedPartition.$Shape|null;
          cancelReassignment?: metadata.ChangedPartition.$Shape|null;
          allocateProducerIds?: metadata.ProducerIdBlock.$Shape|null;
          setFeatureLevel?: metadata.Done.$Shape|null;
          batch?: metadata.Results.$Shape|null;
          electUncleanLeaders?: metadata.Elections.$Shape|null;
          reportLostReplicas?: metadata.LeaderMoves.$Shape|null;
          continueWithout?: metadata.Done.$Shape|null;
          configureResource?: metadata.Done.$Shape|null;
          changeAccessRules?: metadata.Done.$Shape|null;
          changeScramCredentials?: metadata.Done.$Shape|null;
          configureClientQuotas?: metadata.Done.$Shape|null;
          createDelegationToken?: metadata.Done.$Shape|null;
          renewDelegationToken?: metadata.Done.$Shape|null;
          expireDelegationToken?: metadata.Done.$Shape|null;
          $unknowns?: Uint8Array[];
        } & (
          ({ kind?: undefined; registerBroker?: null; updateBroker?: null; fenceBroker?: null; unfenceBroker?: null; drainBroker?: null; unregisterBroker?: null; createTopic?: null; deleteTopic?: null; configureTopic?: null; configureBroker?: null; addPartitions?: null; changePartition?: null; electPreferredLeaders?: null; beginReassignment?: null; finishReassignment?: null; cancelReassignment?: null; allocateProducerIds?: null; setFeatureLevel?: null; batch?: null; electUncleanLeaders?: null; reportLostReplicas?: null; continueWithout?: null; configureResource?: null; changeAccessRules?: null; changeScramCredentials?: null; configureClientQuotas?: null; createDelegationToken?: null; renewDelegationToken?: null; expireDelegationToken?: null }|{ kind?: "registerBroker"; registerBroker: metadata.Registration.$Shape; updateBroker?: null; fenceBroker?: null; unfenceBroker?: null; drainBroker?: null; unregisterBroker?: null; createTopic?: null; deleteTopic?: null; configureTopic?: null; configureBroker?: null; addPartitions?: null; changePartition?: null; electPreferredLeaders?: null; beginReassignment?: null; finishReassignment?: null; cancelReassignment?: null; allocateProducerIds?: null; setFeatureLevel?: null; batch?: null; electUncleanLeaders?: null; reportLostReplicas?: null; continueWithout?: null; configureResource?: null; changeAccessRules?: null; changeScramCredentials?: null; configureClientQuotas?: null; createDelegationToken?: null; renewDelegationToken?: null; expireDelegationToken?: null }|{ kind?: "updateBroker"; registerBroker?: null; updateBroker: metadata.Done.$Shape; fenceBroker?: null; unfenceBroker?: null; drainBroker?: null; unregisterBroker?: null; createTopic?: null; deleteTopic?: null; configureTopic?: null; configureBroker?: null; addPartitions?: null; changePartition?: null; electPreferredLeaders?: null; beginReassignment?: null; finishReassignment?: null; cancelReassignment?: null; allocateProducerIds?: null; setFeatureLevel?: null; batch?: null; electUncleanLeaders?: null; reportLostReplicas?: null; continueWithout?: null; configureResource?: null; changeAccessRules?: null; changeScramCredentials?: null; configureClientQuotas?: null; createDelegationToken?: null; renewDelegationToken?: null; expireDelegationToken?: null }|{ kind?: "fenceBroker"; registerBroker?: null; updateBroker?: null; fenceBroker: metadata.LeaderMoves.$Shape; unfenceBroker?: null; drainBroker?: null; unregisterBroker?: null; createTopic?: null; deleteTopic?: null; configureTopic?: null; configureBroker?: null; addPartitions?: null; changePartition?: null; electPreferredLeaders?: null; beginReassignment?: null; finishReassignment?: null; cancelReassignment?: null; allocateProducerIds?: null; setFeatureLevel?: null; batch?: null; electUncleanLeaders?: null; reportLostReplicas?: null; continueWithout?: null; configureResource?: null; changeAccessRules?: null; changeScramCredentials?: null; configureClientQuotas?: null; createDelegationToken?: null; renewDelegationToken?: null; expireDelegationToken?: null }|{ kind?: "unfenceBroker"; registerBroker?: null; updateBroker?: null; fenceBroker?: null; unfenceBroker: metadata.LeaderMoves.$Shape; drainBroker?: null; unregisterBroker?: null; createTopic?: null; deleteTopic?: null; configureTopic?: null; configureBroker?: null; addPartitions?: null; changePartition?: null; electPreferredLeaders?: null; beginReassignment?: null; finishReassignment?: null; cancelReassignment?: null; allocateProducerIds?: null; setFeatureLevel?: null; batch?: null; electUncleanLeaders?: null; reportLostReplicas?: null; continueWithout?: null; configureResource?: null; changeAccessRules?: null; changeScramCredentials?: null; configureClientQuotas?: null; createDelegationToken?: null; renewDelegationToken?: null; expireDelegationToken?: null }|{ kind?: "drainBroker"; registerBroker?: null; updateBroker?: null; fenceBroker?: null; unfenceBroker?: null; drainBroker: metadata.LeaderMoves.$Shape; unregisterBroker?: null; createTopic?: null; deleteTopic?: null; configureTopic?: null; configureBroker?: null; addPartitions?: null; changePartition?: null; electPreferredLeaders?: null; beginReassignment?: null; finishReassignment?: null; cancelReassignment?: null; allocateProducerIds?: null; setFeatureLevel?: null; batch?: null; electUncleanLeaders?: null; reportLostReplicas?: null; continueWithout?: null; configureResource?: null; changeAccessRules?: null; changeScramCredentials?: null; configureClientQuotas?: null; createDelegationToken?: null; renewDelegationToken?: null; expireDelegationToken?: null }|{ kind?: "unregisterBroker"; registerBroker?: null; updateBroker?: null; fenceBroker?: null; unfenceBroker?: null; drainBroker?: null; unregisterBroker: metadata.Done.$Shape; createTopic?: null; deleteTopic?: null; configureTopic?: null; configureBroker?: null; addPartitions?: null; changePartition?: null; electPreferredLeaders?: null; beginReassignment?: null; finishReassignment?: null; cancelReassignment?: null; allocateProducerIds?: null; setFeatureLevel?: null; batch?: null; electUncleanLeaders?: null; reportLostReplicas?: null; continueWithout?: null; configureResource?: null; changeAccessRules?: null; changeScramCredentials?: null; configureClientQuotas?: null; createDelegationToken?: null; renewDelegationToken?: null; expireDelegationToken?: null }|{ kind?: "createTopic"; registerBroker?: null; updateBroker?: null; fenceBroker?: null; unfenceBroker?: null; drainBroker?: null; unregisterBroker?: null; createTopic: metadata.CreatedTopic.$Shape; deleteTopic?: null; configureTopic?: null; configureBroker?: null; addPartitions?: null; changePartition?: null; electPreferredLeaders?: null; beginReassignment?: null; finishReassignment?: null; cancelReassignment?: null; allocateProducerIds?: null; setFeatureLevel?: null; batch?: null; electUncleanLeaders?: null; reportLostReplicas?: null; continueWithout?: null; configureResource?: null; changeAccessRules?: null; changeScramCredentials?: null; configureClientQuotas?: null; createDelegationToken?: null; renewDelegationToken?: null; expireDelegationToken?: null }|{ kind?: "deleteTopic"; registerBroker?: null; updateBroker?: null; fenceBroker?: null; unfenceBroker?: null; drainBroker?: null; unregisterBroker?: null; createTopic?: null; deleteTopic: metadata.DeletedTopic.$Shape; configureTopic?: null; configureBroker?: null; addPartitions?: null; changePartition?: null; electPreferredLeaders?: null; beginReassignment?: null; finishReassignment?: null; cancelReassignment?: null; allocateProducerIds?: null; setFeatureLevel?: null; batch?: null; electUncleanLeaders?: null; reportLostReplicas?: null; continueWithout?: null; configureResource?: null; changeAccessRules?: null; changeScramCredentials?: null; configureClientQuotas?: null; createDelegationToken?: null; renewDelegationToken?: null; expireDelegationToken?: null }|{ kind?: "configureTopic"; registerBroker?: null; updateBroker?: null; fenceBroker?: null; unfenceBroker?: null; drainBroker?: null; unregisterBroker?: null; createTopic?: null; deleteTopic?: null; configureTopic: metadata.Done.$Shape; configureBroker?: null; addPartitions?: null; changePartition?: null; electPreferredLeaders?: null; beginReassignment?: null; finishReassignment?: null; cancelReassignment?: null; allocateProducerIds?: null; setFeatureLevel?: null; batch?: null; electUncleanLeaders?: null; reportLostReplicas?: null; continueWithout?: null; configureResource?: null; changeAccessRules?: null; changeScramCredentials?: null; configureClientQuotas?: null; createDelegationToken?: null; renewDelegationToken?: null; expireDelegationToken?: null }|{ kind?: "configureBroker"; registerBroker?: null; updateBroker?: null; fenceBroker?: null; unfenceBroker?: null; drainBroker?: null; unregisterBroker?: null; createTopic?: null; deleteTopic?: null; configureTopic?: null; configureBroker: metadata.Done.$Shape; addPartitions?: null; changePartition?: null; electPreferredLeaders?: null; beginReassignment?: null; finishReassignment?: null; cancelReassignment?: null; allocateProducerIds?: null; setFeatureLevel?: null; batch?: null; electUncleanLeaders?: null; reportLostReplicas?: null; continueWithout?: null; configureResource?: null; changeAccessRules?: null; changeScramCredentials?: null; configureClientQuotas?: null; createDelegationToken?: null; renewDelegationToken?: null; expireDelegationToken?: null }|{ kind?: "addPartitions"; registerBroker?: null; updateBroker?: null; fenceBroker?: null; unfenceBroker?: null; drainBroker?: null; unregisterBroker?: null; createTopic?: null; deleteTopic?: null; configureTopic?: null; configureBroker?: null; addPartitions: metadata.AddedPartitions.$Shape; changePartition?: null; electPreferredLeaders?: null; beginReassignment?: null; finishReassignment?: null; cancelReassignment?: null; allocateProducerIds?: null; setFeatureLevel?: null; batch?: null; electUncleanLeaders?: null; reportLostReplicas?: null; continueWithout?: null; configureResource?: null; changeAccessRules?: null; changeScramCredentials?: null; configureClientQuotas?: null; createDelegationToken?: null; renewDelegationToken?: null; expireDelegationToken?: null }|{ kind?: "changePartition"; registerBroker?: null; updateBroker?: null; fenceBroker?: null; unfenceBroker?: null; drainBroker?: null; unregisterBroker?: null; createTopic?: null; deleteTopic?: null; configureTopic?: null; configureBroker?: null; addPartitions?: null; changePartition: metadata.ChangedPartition.$Shape; electPreferredLeaders?: null; beginReassignment?: null; finishReassignment?: null; cancelReassignment?: null; allocateProducerIds?: null; setFeatureLevel?: null; batch?: null; electUncleanLeaders?: null; reportLostReplicas?: null; continueWithout?: null; configureResource?: null; changeAccessRules?: null; changeScramCredentials?: null; configureClientQuotas?: null; createDelegationToken?: null; renewDelegationToken?: null; expireDelegationToken?: null }|{ kind?: "electPreferredLeaders"; registerBroker?: null; updateBroker?: null; fenceBroker?: null; unfenceBroker?: null; drainBroker?: null; unregisterBroker?: null; createTopic?: null; deleteTopic?: null; configureTopic?: null; configureBroker?: null; addPartitions?: null; changePartition?: null; electPreferredLeaders: metadata.Elections.$Shape; beginReassignment?: null; finishReassignment?: null; cancelReassignment?: null; allocateProducerIds?: null; setFeatureLevel?: null; batch?: null; electUncleanLeaders?: null; reportLostReplicas?: null; continueWithout?: null; configureResource?: null; changeAccessRules?: null; changeScramCredentials?: null; configureClientQuotas?: null; createDelegationToken?: null; renewDelegationToken?: null; expireDelegationToken?: null }|{ kind?: "beginReassignment"; registerBroker?: null; updateBroker?: null; fenceBroker?: null; unfenceBroker?: null; drainBroker?: null; unregisterBroker?: null; createTopic?: null; deleteTopic?: null; configureTopic?: null; configureBroker?: null; addPartitions?: null; changePartition?: null; electPreferredLeaders?: null; beginReassignment: metadata.ChangedPartition.$Shape; finishReassignment?: null; cancelReassignment?: null; allocateProducerIds?: null; setFeatureLevel?: null; batch?: null; electUncleanLeaders?: null; reportLostReplicas?: null; continueWithout?: null; configureResource?: null; changeAccessRules?: null; changeScramCredentials?: null; configureClientQuotas?: null; createDelegationToken?: null; renewDelegationToken?: null; expireDelegationToken?: null }|{ kind?: "finishReassignment"; registerBroker?: null; updateBroker?: null; fenceBroker?: null; unfenceBroker?: null; drainBroker?: null; unregisterBroker?: null; createTopic?: null; deleteTopic?: null; configureTopic?: null; configureBroker?: null; addPartitions?: null; changePartition?: null; electPreferredLeaders?: null; beginReassignment?: null; finishReassignment: metadata.ChangedPartition.$Shape; cancelReassignment?: null; allocateProducerIds?: null; setFeatureLevel?: null; batch?: null; electUncleanLeaders?: null; reportLostReplicas?: null; continueWithout?: null; configureResource?: null; changeAccessRules?: null; changeScramCredentials?: null; configureClientQuotas?: null; createDelegationToken?: null; renewDelegationToken?: null; expireDelegationToken?: null }|{ kind?: "cancelReassignment"; registerBroker?: null; updateBroker?: null; fenceBroker?: null; unfenceBroker?: null; drainBroker?: null; unregisterBroker?: null; createTopic?: null; deleteTopic?: null; configureTopic?: null; configureBroker?: null; addPartitions?: null; changePartition?: null; electPreferredLeaders?: null; beginReassignment?: null; finishReassignment?: null; cancelReassignment: metadata.ChangedPartition.$Shape; allocateProducerIds?: null; setFeatureLevel?: null; batch?: null; electUncleanLeaders?: null; reportLostReplicas?: null; continueWithout?: null; configureResource?: null; changeAccessRules?: null; changeScramCredentials?: null; configureClientQuotas?: null; createDelegationToken?: null; renewDelegationToken?: null; expireDelegationToken?: null }|{ kind?: "allocateProducerIds"; registerBroker?: null; updateBroker?: null; fenceBroker?: null; unfenceBroker?: null; drainBroker?: null; unregisterBroker?: null; createTopic?: null; deleteTopic?: null; configureTopic?: null; configureBroker?: null; addPartitions?: null; changePartition?: null; electPreferredLeaders?: null; beginReassignment?: null; finishReassignment?: null; cancelReassignment?: null; allocateProducerIds: metadata.ProducerIdBlock.$Shape; setFeatureLevel?: null; batch?: null; electUncleanLeaders?: null; reportLostReplicas?: null; continueWithout?: null; configureResource?: null; changeAccessRules?: null; changeScramCredentials?: null; configureClientQuotas?: null; createDelegationToken?: null; renewDelegationToken?: null; expireDelegationToken?: null }|{ kind?: "setFeatureLevel"; registerBroker?: null; updateBroker?: null; fenceBroker?: null; unfenceBroker?: null; drainBroker?: null; unregisterBroker?: null; createTopic?: null; deleteTopic?: null; configureTopic?: null; configureBroker?: null; addPartitions?: null; changePartition?: null; electPreferredLeaders?: null; beginReassignment?: null; finishReassignment?: null; cancelReassignment?: null; allocateProducerIds?: null; setFeatureLevel: metadata.Done.$Shape; batch?: null; electUncleanLeaders?: null; reportLostReplicas?: null; continueWithout?: null; configureResource?: null; changeAccessRules?: null; changeScramCredentials?: null; configureClientQuotas?: null; createDelegationToken?: null; renewDelegationToken?: null; expireDelegationToken?: null }|{ kind?: "batch"; registerBroker?: null; updateBroker?: null; fenceBroker?: null; unfenceBroker?: null; drainBroker?: null; unregisterBroker?: null; createTopic?: null; deleteTopic?: null; configureTopic?: null; configureBroker?: null; addPartitions?: null; changePartition?: null; electPreferredLeaders?: null; beginReassignment?: null; finishReassignment?: null; cancelReassignment?: null; allocateProducerIds?: null; setFeatureLevel?: null; batch: metadata.Results.$Shape; electUncleanLeaders?: null; reportLostReplicas?: null; continueWithout?: null; configureResource?: null; changeAccessRules?: null; changeScramCredentials?: null; configureClientQuotas?: null; createDelegationToken?: null; renewDelegationToken?: null; expireDelegationToken?: null }|{ kind?: "electUncleanLeaders"; registerBroker?: null; updateBroker?: null; fenceBroker?: null; unfenceBroker?: null; drainBroker?: null; unregisterBroker?: null; createTopic?: null; deleteTopic?: null; configureTopic?: null; configureBroker?: null; addPartitions?: null; changePartition?: null; electPreferredLeaders?: null; beginReassignment?: null; finishReassignment?: null; cancelReassignment?: null; allocateProducerIds?: null; setFeatureLevel?: null; batch?: null; electUncleanLeaders: metadata.Elections.$Shape; reportLostReplicas?: null; continueWithout?: null; configureResource?: null; changeAccessRules?: null; changeScramCredentials?: null; configureClientQuotas?: null; createDelegationToken?: null; renewDelegationToken?: null; expireDelegationToken?: null }|{ kind?: "reportLostReplicas"; registerBroker?: null; updateBroker?: null; fenceBroker?: null; unfenceBroker?: null; drainBroker?: null; unregisterBroker?: null; createTopic?: null; deleteTopic?: null; configureTopic?: null; configureBroker?: null; addPartitions?: null; changePartition?: null; electPreferredLeaders?: null; beginReassignment?: null; finishReassignment?: null; cancelReassignment?: null; allocateProducerIds?: null; setFeatureLevel?: null; batch?: null; electUncleanLeaders?: null; reportLostReplicas: metadata.LeaderMoves.$Shape; continueWithout?: null; configureResource?: null; changeAccessRules?: null; changeScramCredentials?: null; configureClientQuotas?: null; createDelegationToken?: null; renewDelegationToken?: null; expireDelegationToken?: null }|{ kind?: "continueWithout"; registerBroker?: null; updateBroker?: null; fenceBroker?: null; unfenceBroker?: null; drainBroker?: null; unregisterBroker?: null; createTopic?: null; deleteTopic?: null; configureTopic?: null; configureBroker?: null; addPartitions?: null; changePartition?: null; electPreferredLeaders?: null; beginReassignment?: null; finishReassignment?: null; cancelReassignment?: null; allocateProducerIds?: null; setFeatureLevel?: null; batch?: null; electUncleanLeaders?: null; reportLostReplicas?: null; continueWithout: metadata.Done.$Shape; configureResource?: null; changeAccessRules?: null; changeScramCredentials?: null; configureClientQuotas?: null; createDelegationToken?: null; renewDelegationToken?: null; expireDelegationToken?: null }|{ kind?: "configureResource"; registerBroker?: null; updateBroker?: null; fenceBroker?: null; unfenceBroker?: null; drainBroker?: null; unregisterBroker?: null; createTopic?: null; deleteTopic?: null; configureTopic?: null; configureBroker?: null; addPartitions?: null; changePartition?: null; electPreferredLeaders?: null; beginReassignment?: null; finishReassignment?: null; cancelReassignment?: null; allocateProducerIds?: null; setFeatureLevel?: null; batch?: null; electUncleanLeaders?: null; reportLostReplicas?: null; continueWithout?: null; configureResource: metadata.Done.$Shape; changeAccessRules?: null; changeScramCredentials?: null; configureClientQuotas?: null; createDelegationToken?: null; renewDelegationToken?: null; expireDelegationToken?: null }|{ kind?: "changeAccessRules"; registerBroker?: null; updateBroker?: null; fenceBroker?: null; unfenceBroker?: null; drainBroker?: null; unregisterBroker?: null; createTopic?: null; deleteTopic?: null; configureTopic?: null; configureBroker?: null; addPartitions?: null; changePartition?: null; electPreferredLeaders?: null; beginReassignment?: null; finishReassignment?: null; cancelReassignment?: null; allocateProducerIds?: null; setFeatureLevel?: null; batch?: null; electUncleanLeaders?: null; reportLostReplicas?: null; continueWithout?: null; configureResource?: null; changeAccessRules: metadata.Done.$Shape; changeScramCredentials?: null; configureClientQuotas?: null; createDelegationToken?: null; renewDelegationToken?: null; expireDelegationToken?: null }|{ kind?: "changeScramCredentials"; registerBroker?: null; updateBroker?: null; fenceBroker?: null; unfenceBroker?: null; drainBroker?: null; unregisterBroker?: null; createTopic?: null; deleteTopic?: null; configureTopic?: null; configureBroker?: null; addPartitions?: null; changePartition?: null; electPreferredLeaders?: null; beginReassignment?: null; finishReassignment?: null; cancelReassignment?: null; allocateProducerIds?: null; setFeatureLevel?: null; batch?: null; electUncleanLeaders?: null; reportLostReplicas?: null; continueWithout?: null; configureResource?: null; changeAccessRules?: null; changeScramCredentials: metadata.Done.$Shape; configureClientQuotas?: null; createDelegationToken?: null; renewDelegationToken?: null; expireDelegationToken?: null }|{ kind?: "configureClientQuotas"; registerBroker?: null; updateBroker?: null; fenceBroker?: null; unfenceBroker?: null; drainBroker?: null; unregisterBroker?: null; createTopic?: null; deleteTopic?: null; configureTopic?: null; configureBroker?: null; addPartitions?: null; changePartition?: null; electPreferredLeaders?: null; beginReassignment?: null; finishReassignment?: null; cancelReassignment?: null; allocateProducerIds?: null; setFeatureLevel?: null; batch?: null; electUncleanLeaders?: null; reportLostReplicas?: null; continueWithout?: null; configureResource?: null; changeAccessRules?: null; changeScramCredentials?: null; configureClientQuotas: metadata.Done.$Shape; createDelegationToken?: null; renewDelegationToken?: null; expireDelegationToken?: null }|{ kind?: "createDelegationToken"; registerBroker?: null; updateBroker?: null; fenceBroker?: null; unfenceBroker?: null; drainBroker?: null; unregisterBroker?: null; createTopic?: null; deleteTopic?: null; configureTopic?: null; configureBroker?: null; addPartitions?: null; changePartition?: null; electPreferredLeaders?: null; beginReassignment?: null; finishReassignment?: null; cancelReassignment?: null; allocateProducerIds?: null; setFeatureLevel?: null; batch?: null; electUncleanLeaders?: null; reportLostReplicas?: null; continueWithout?: null; configureResource?: null; changeAccessRules?: null; changeScramCredentials?: null; configureClientQuotas?: null; createDelegationToken: metadata.Done.$Shape; renewDelegationToken?: null; expireDelegationToken?: null }|{ kind?: "renewDelegationToken"; registerBroker?: null; updateBroker?: null; fenceBroker?: null; unfenceBroker?: null; drainBroker?: null; unregisterBroker?: null; createTopic?: null; deleteTopic?: null; configureTopic?: null; configureBroker?: null; addPartitions?: null; changePartition?: null; electPreferredLeaders?: null; beginReassignment?: null; finishReassignment?: null; cancelReassignment?: null; allocateProducerIds?: null; setFeatureLevel?: null; batch?: null; electUncleanLeaders?: null; reportLostReplicas?: null; continueWithout?: null; configureResource?: null; changeAccessRules?: null; changeScramCredentials?: null; configureClientQuotas?: null; createDelegationToken?: null; renewDelegationToken: metadata.Done.$Shape; expireDelegationToken?: null }|{ kind?: "expireDelegationToken"; registerBroker?: null; updateBroker?: null; fenceBroker?: null; unfenceBroker?: null; drainBroker?: null; unregisterBroker?: null; createTopic?: null; deleteTopic?: null; configureTopic?: null; configureBroker?: null; addPartitions?: null; changePartition?: null; electPreferredLeaders?: null; beginReassignment?: null; finishReassignment?: null; cancelReassignment?: null; allocateProducerIds?: null; setFeatureLevel?: null; batch?: null; electUncleanLeaders?: null; reportLostReplicas?: null; continueWithout?: null; configureResource?: null; changeAccessRules?: null; changeScramCredentials?: null; configureClientQuotas?: null; createDelegationToken?: null; renewDelegationToken?: null; expireDelegationToken: metadata.Done.$Shape })
        );
    }

    /**
     * Properties of a Refusal.
     * @deprecated Use metadata.Refusal.$Properties instead.
     */
    interface IRefusal extends metadata.Refusal.$Properties {
    }

    /** Represents a Refusal. */
    class Refusal {

        /**
         * Constructs a new Refusal.
         * @param [properties] Properties to set
         */
        constructor(properties?: metadata.Refusal.$Properties);

        /** Unknown fields preserved while decoding when enabled */
        $unknowns?: Uint8Array[];

        /** Refusal code. */
        code: string;

        /** Refusal message. */
        message: string;

        /** Refusal commandIndex. */
        commandIndex?: (number|null);

        /**
         * Encodes the specified Refusal message. Does not implicitly {@link metadata.Refusal.verify|verify} messages.
         * @param message Refusal message or plain object to encode
         * @param [writer] Writer to encode to
         * @returns Writer
         */
        static encode(message: metadata.Refusal.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

        /**
         * Decodes a Refusal message from the specified reader or buffer.
         * @param reader Reader or buffer to decode from
         * @param [length] Message length if known beforehand
         * @returns {metadata.Refusal & metadata.Refusal.$Shape} Refusal
         * @throws {Error} If the payload is not a reader or valid buffer
         * @throws {$protobuf.util.ProtocolError} If required fields are missing
         */
        static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): metadata.Refusal & metadata.Refusal.$Shape;
    }

    namespace Refusal {

        /** Properties of a Refusal. */
        interface $Properties {

            /** Refusal code */
            code?: (string|null);

            /** Refusal message */
            message?: (string|null);

            /** Refusal commandIndex */
            commandIndex?: (number|null);

            /** Unknown fields preserved while decoding when enabled */
            $unknowns?: Uint8Array[];
        }

        /** Shape of a Refusal. */
        type $Shape = metadata.Refusal.$Properties;
    }

    /**
     * Properties of an Answer.
     * @deprecated Use metadata.Answer.$Properties instead.
     */
    interface IAnswer extends metadata.Answer.$Properties {
    }

    /** Represents an Answer. */
    class Answer {

        /**
         * Constructs a new Answer.
         * @param [properties] Properties to set
         */
        constructor(properties?: metadata.Answer.$Properties);

        /** Unknown fields preserved while decoding when enabled */
        $unknowns?: Uint8Array[];

        /** Answer version. */
        version: number;

        /** Answer applied. */
        applied?: (metadata.Result.$Properties|null);

        /** Answer refused. */
        refused?: (metadata.Refusal.$Properties|null);

        /** Answer outcome. */
        outcome?: ("applied"|"refused");

        /**
         * Encodes the specified Answer message. Does not implicitly {@link metadata.Answer.verify|verify} messages.
         * @param message Answer message or plain object to encode
         * @param [writer] Writer to encode to
         * @returns Writer
         */
        static encode(message: metadata.Answer.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

        /**
         * Decodes an Answer message from the specified reader or buffer.
         * @param reader Reader or buffer to decode from
         * @param [length] Message length if known beforehand
         * @returns {metadata.Answer & metadata.Answer.$Shape} Answer
         * @throws {Error} If the payload is not a reader or valid buffer
         * @throws {$protobuf.util.ProtocolError} If required fields are missing
         */
        static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): metadata.Answer & metadata.Answer.$Shape;
    }

    namespace Answer {

        /** Properties of an Answer. */
        interface $Properties {

            /** Answer version */
            version?: (number|null);

            /** Answer applied */
            applied?: (metadata.Result.$Properties|null);

            /** Answer refused */
            refused?: (metadata.Refusal.$Properties|null);

            /** Answer outcome */
            outcome?: ("applied"|"refused");

            /** Unknown fields preserved while decoding when enabled */
            $unknowns?: Uint8Array[];
        }

        /** Narrowed shape of an Answer. */
        type $Shape = {
          version?: number|null;
          applied?: metadata.Result.$Shape|null;
          refused?: metadata.Refusal.$Shape|null;
          $unknowns?: Uint8Array[];
        } & (
          ({ outcome?: undefined; applied?: null; refused?: null }|{ outcome?: "applied"; applied: metadata.Result.$Shape; refused?: null }|{ outcome?: "refused"; applied?: null; refused: metadata.Refusal.$Shape })
        );
    }

    /**
     * Properties of a Broker.
     * @deprecated Use metadata.Broker.$Properties instead.
     */
    interface IBroker extends metadata.Broker.$Properties {
    }

    /** Represents a Broker. */
    class Broker {

        /**
         * Constructs a new Broker.
         * @param [properties] Properties to set
         */
        constructor(properties?: metadata.Broker.$Properties);

        /** Unknown fields preserved while decoding when enabled */
        $unknowns?: Uint8Array[];

        /** Broker brokerId. */
        brokerId: number;

        /** Broker incarnation. */
        incarnation: string;

        /** Broker epoch. */
        epoch: number;

        /** Broker status. */
        status: metadata.BrokerStatus;

        /** Broker endpoints. */
        endpoints: metadata.Endpoint.$Properties[];

        /** Broker rack. */
        rack?: (string|null);

        /** Broker supportedFeatures. */
        supportedFeatures: metadata.SupportedFeature.$Properties[];

        /** Broker configs. */
        configs: metadata.ConfigEntry.$Properties[];

        /** Broker machine. */
        machine?: (number|null);

        /** Broker demotion. */
        demotion?: (metadata.Demotion.$Properties|null);

        /**
         * Encodes the specified Broker message. Does not implicitly {@link metadata.Broker.verify|verify} messages.
         * @param message Broker message or plain object to encode
         * @param [writer] Writer to encode to
         * @returns Writer
         */
        static encode(message: metadata.Broker.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

        /**
         * Decodes a Broker message from the specified reader or buffer.
         * @param reader Reader or buffer to decode from
         * @param [length] Message length if known beforehand
         * @returns {metadata.Broker & metadata.Broker.$Shape} Broker
         * @throws {Error} If the payload is not a reader or valid buffer
         * @throws {$protobuf.util.ProtocolError} If required fields are missing
         */
        static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): metadata.Broker & metadata.Broker.$Shape;
    }

    namespace Broker {

        /** Properties of a Broker. */
        interface $Properties {

            /** Broker brokerId */
            brokerId?: (number|null);

            /** Broker incarnation */
            incarnation?: (string|null);

            /** Broker epoch */
            epoch?: (number|null);

            /** Broker status */
            status?: (metadata.BrokerStatus|null);

            /** Broker endpoints */
            endpoints?: (metadata.Endpoint.$Properties[]|null);

            /** Broker rack */
            rack?: (string|null);

            /** Broker supportedFeatures */
            supportedFeatures?: (metadata.SupportedFeature.$Properties[]|null);

            /** Broker configs */
            configs?: (metadata.ConfigEntry.$Properties[]|null);

            /** Broker machine */
            machine?: (number|null);

            /** Broker demotion */
            demotion?: (metadata.Demotion.$Properties|null);

            /** Unknown fields preserved while decoding when enabled */
            $unknowns?: Uint8Array[];
        }

        /** Shape of a Broker. */
        type $Shape = metadata.Broker.$Properties;
    }

    /**
     * Properties of a LostReplica.
     * @deprecated Use metadata.LostReplica.$Properties instead.
     */
    interface ILostReplica extends metadata.LostReplica.$Properties {
    }

    /** Represents a LostReplica. */
    class LostReplica {

        /**
         * Constructs a new LostReplica.
         * @param [properties] Properties to set
         */
        constructor(properties?: metadata.LostReplica.$Properties);

        /** Unknown fields preserved while decoding when enabled */
        $unknowns?: Uint8Array[];

        /** LostReplica brokerId. */
        brokerId: number;

        /** LostReplica lacks. */
        lacks: metadata.LostRecords;

        /** LostReplica partitionEpoch. */
        partitionEpoch: number;

        /**
         * Encodes the specified LostReplica message. Does not implicitly {@link metadata.LostReplica.verify|verify} messages.
         * @param message LostReplica message or plain object to encode
         * @param [writer] Writer to encode to
         * @returns Writer
         */
        static encode(message: metadata.LostReplica.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

        /**
         * Decodes a LostReplica message from the specified reader or buffer.
         * @param reader Reader or buffer to decode from
         * @param [length] Message length if known beforehand
         * @returns {metadata.LostReplica & metadata.LostReplica.$Shape} LostReplica
         * @throws {Error} If the payload is not a reader or valid buffer
         * @throws {$protobuf.util.ProtocolError} If required fields are missing
         */
        static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): metadata.LostReplica & metadata.LostReplica.$Shape;
    }

    namespace LostReplica {

        /** Properties of a LostReplica. */
        interface $Properties {

            /** LostReplica brokerId */
            brokerId?: (number|null);

            /** LostReplica lacks */
            lacks?: (metadata.LostRecords|null);

            /** LostReplica partitionEpoch */
            partitionEpoch?: (number|null);

            /** Unknown fields preserved while decoding when enabled */
            $unknowns?: Uint8Array[];
        }

        /** Shape of a LostReplica. */
        type $Shape = metadata.LostReplica.$Properties;
    }

    /**
     * Properties of a Partition.
     * @deprecated Use metadata.Partition.$Properties instead.
     */
    interface IPartition extends metadata.Partition.$Properties {
    }

    /** Represents a Partition. */
    class Partition {

        /**
         * Constructs a new Partition.
         * @param [properties] Properties to set
         */
        constructor(properties?: metadata.Partition.$Properties);

        /** Unknown fields preserved while decoding when enabled */
        $unknowns?: Uint8Array[];

        /** Partition replicas. */
        replicas: number[];

        /** Partition isr. */
        isr: number[];

        /** Partition leader. */
        leader?: (number|null);

        /** Partition leaderEpoch. */
        leaderEpoch: number;

        /** Partition partitionEpoch. */
        partitionEpoch: number;

        /** Partition addingReplicas. */
        addingReplicas: number[];

        /** Partition removingReplicas. */
        removingReplicas: number[];

        /** Partition eligibleReplicas. */
        eligibleReplicas: number[];

        /** Partition originalReplicas. */
        originalReplicas: number[];

        /** Partition lostReplicas. */
        lostReplicas: metadata.LostReplica.$Properties[];

        /** Partition uncleanEpoch. */
        uncleanEpoch?: (number|null);

        /** Partition startOffset. */
        startOffset?: (number|null);

        /**
         * Encodes the specified Partition message. Does not implicitly {@link metadata.Partition.verify|verify} messages.
         * @param message Partition message or plain object to encode
         * @param [writer] Writer to encode to
         * @returns Writer
         */
        static encode(message: metadata.Partition.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

        /**
         * Decodes a Partition message from the specified reader or buffer.
         * @param reader Reader or buffer to decode from
         * @param [length] Message length if known beforehand
         * @returns {metadata.Partition & metadata.Partition.$Shape} Partition
         * @throws {Error} If the payload is not a reader or valid buffer
         * @throws {$protobuf.util.ProtocolError} If required fields are missing
         */
        static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): metadata.Partition & metadata.Partition.$Shape;
    }

    namespace Partition {

        /** Properties of a Partition. */
        interface $Properties {

            /** Partition replicas */
            replicas?: (number[]|null);

            /** Partition isr */
            isr?: (number[]|null);

            /** Partition leader */
            leader?: (number|null);

            /** Partition leaderEpoch */
            leaderEpoch?: (number|null);

            /** Partition partitionEpoch */
            partitionEpoch?: (number|null);

            /** Partition addingReplicas */
            addingReplicas?: (number[]|null);

            /** Partition removingReplicas */
            removingReplicas?: (number[]|null);

            /** Partition eligibleReplicas */
            eligibleReplicas?: (number[]|null);

            /** Partition originalReplicas */
            originalReplicas?: (number[]|null);

            /** Partition lostReplicas */
            lostReplicas?: (metadata.LostReplica.$Properties[]|null);

            /** Partition uncleanEpoch */
            uncleanEpoch?: (number|null);

            /** Partition startOffset */
            startOffset?: (number|null);

            /** Unknown fields preserved while decoding when enabled */
            $unknowns?: Uint8Array[];
        }

        /** Shape of a Partition. */
        type $Shape = metadata.Partition.$Properties;
    }

    /**
     * Properties of a Topic.
     * @deprecated Use metadata.Topic.$Properties instead.
     */
    interface ITopic extends metadata.Topic.$Properties {
    }

    /** Represents a Topic. */
    class Topic {

        /**
         * Constructs a new Topic.
         * @param [properties] Properties to set
         */
        constructor(properties?: metadata.Topic.$Properties);

        /** Unknown fields preserved while decoding when enabled */
        $unknowns?: Uint8Array[];

        /** Topic name. */
        name: string;

        /** Topic topicId. */
        topicId: string;

        /** Topic configs. */
        configs: metadata.ConfigEntry.$Properties[];

        /** Topic partitions. */
        partitions: metadata.Partition.$Properties[];

        /**
         * Encodes the specified Topic message. Does not implicitly {@link metadata.Topic.verify|verify} messages.
         * @param message Topic message or plain object to encode
         * @param [writer] Writer to encode to
         * @returns Writer
         */
        static encode(message: metadata.Topic.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

        /**
         * Decodes a Topic message from the specified reader or buffer.
         * @param reader Reader or buffer to decode from
         * @param [length] Message length if known beforehand
         * @returns {metadata.Topic & metadata.Topic.$Shape} Topic
         * @throws {Error} If the payload is not a reader or valid buffer
         * @throws {$protobuf.util.ProtocolError} If required fields are missing
         */
        static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): metadata.Topic & metadata.Topic.$Shape;
    }

    namespace Topic {

        /** Properties of a Topic. */
        interface $Properties {

            /** Topic name */
            name?: (string|null);

            /** Topic topicId */
            topicId?: (string|null);

            /** Topic configs */
            configs?: (metadata.ConfigEntry.$Properties[]|null);

            /** Topic partitions */
            partitions?: (metadata.Partition.$Properties[]|null);

            /** Unknown fields preserved while decoding when enabled */
            $unknowns?: Uint8Array[];
        }

        /** Shape of a Topic. */
        type $Shape = metadata.Topic.$Properties;
    }

    /**
     * Properties of a ConfiguredResource.
     * @deprecated Use metadata.ConfiguredResource.$Properties instead.
     */
    interface IConfiguredResource extends metadata.ConfiguredResource.$Properties {
    }

    /** Represents a ConfiguredResource. */
    class ConfiguredResource {

        /**
         * Constructs a new ConfiguredResource.
         * @param [properties] Properties to set
         */
        constructor(properties?: metadata.ConfiguredResource.$Properties);

        /** Unknown fields preserved while decoding when enabled */
        $unknowns?: Uint8Array[];

        /** ConfiguredResource resource. */
        resource: metadata.ConfiguredKind;

        /** ConfiguredResource name. */
        name: string;

        /** ConfiguredResource configs. */
        configs: metadata.ConfigEntry.$Properties[];

        /**
         * Encodes the specified ConfiguredResource message. Does not implicitly {@link metadata.ConfiguredResource.verify|verify} messages.
         * @param message ConfiguredResource message or plain object to encode
         * @param [writer] Writer to encode to
         * @returns Writer
         */
        static encode(message: metadata.ConfiguredResource.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

        /**
         * Decodes a ConfiguredResource message from the specified reader or buffer.
         * @param reader Reader or buffer to decode from
         * @param [length] Message length if known beforehand
         * @returns {metadata.ConfiguredResource & metadata.ConfiguredResource.$Shape} ConfiguredResource
         * @throws {Error} If the payload is not a reader or valid buffer
         * @throws {$protobuf.util.ProtocolError} If required fields are missing
         */
        static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): metadata.ConfiguredResource & metadata.ConfiguredResource.$Shape;
    }

    namespace ConfiguredResource {

        /** Properties of a ConfiguredResource. */
        interface $Properties {

            /** ConfiguredResource resource */
            resource?: (metadata.ConfiguredKind|null);

            /** ConfiguredResource name */
            name?: (string|null);

            /** ConfiguredResource configs */
            configs?: (metadata.ConfigEntry.$Properties[]|null);

            /** Unknown fields preserved while decoding when enabled */
            $unknowns?: Uint8Array[];
        }

        /** Shape of a ConfiguredResource. */
        type $Shape = metadata.ConfiguredResource.$Properties;
    }

    /**
     * Properties of a UserCredentials.
     * @deprecated Use metadata.UserCredentials.$Properties instead.
     */
    interface IUserCredentials extends metadata.UserCredentials.$Properties {
    }

    /** Represents a UserCredentials. */
    class UserCredentials {

        /**
         * Constructs a new UserCredentials.
         * @param [properties] Properties to set
         */
        constructor(properties?: metadata.UserCredentials.$Properties);

        /** Unknown fields preserved while decoding when enabled */
        $unknowns?: Uint8Array[];

        /** UserCredentials user. */
        user: string;

        /** UserCredentials credentials. */
        credentials: metadata.ScramCredential.$Properties[];

        /**
         * Encodes the specified UserCredentials message. Does not implicitly {@link metadata.UserCredentials.verify|verify} messages.
         * @param message UserCredentials message or plain object to encode
         * @param [writer] Writer to encode to
         * @returns Writer
         */
        static encode(message: metadata.UserCredentials.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

        /**
         * Decodes a UserCredentials message from the specified reader or buffer.
         * @param reader Reader or buffer to decode from
         * @param [length] Message length if known beforehand
         * @returns {metadata.UserCredentials & metadata.UserCredentials.$Shape} UserCredentials
         * @throws {Error} If the payload is not a reader or valid buffer
         * @throws {$protobuf.util.ProtocolError} If required fields are missing
         */
        static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): metadata.UserCredentials & metadata.UserCredentials.$Shape;
    }

    namespace UserCredentials {

        /** Properties of a UserCredentials. */
        interface $Properties {

            /** UserCredentials user */
            user?: (string|null);

            /** UserCredentials credentials */
            credentials?: (metadata.ScramCredential.$Properties[]|null);

            /** Unknown fields preserved while decoding when enabled */
            $unknowns?: Uint8Array[];
        }

        /** Shape of a UserCredentials. */
        type $Shape = metadata.UserCredentials.$Properties;
    }

    /**
     * Properties of a QuotaValue.
     * @deprecated Use metadata.QuotaValue.$Properties instead.
     */
    interface IQuotaValue extends metadata.QuotaValue.$Properties {
    }

    /** Represents a QuotaValue. */
    class QuotaValue {

        /**
         * Constructs a new QuotaValue.
         * @param [properties] Properties to set
         */
        constructor(properties?: metadata.QuotaValue.$Properties);

        /** Unknown fields preserved while decoding when enabled */
        $unknowns?: Uint8Array[];

        /** QuotaValue key. */
        key: string;

        /** QuotaValue value. */
        value: number;

        /**
         * Encodes the specified QuotaValue message. Does not implicitly {@link metadata.QuotaValue.verify|verify} messages.
         * @param message QuotaValue message or plain object to encode
         * @param [writer] Writer to encode to
         * @returns Writer
         */
        static encode(message: metadata.QuotaValue.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

        /**
         * Decodes a QuotaValue message from the specified reader or buffer.
         * @param reader Reader or buffer to decode from
         * @param [length] Message length if known beforehand
         * @returns {metadata.QuotaValue & metadata.QuotaValue.$Shape} QuotaValue
         * @throws {Error} If the payload is not a reader or valid buffer
         * @throws {$protobuf.util.ProtocolError} If required fields are missing
         */
        static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): metadata.QuotaValue & metadata.QuotaValue.$Shape;
    }

    namespace QuotaValue {

        /** Properties of a QuotaValue. */
        interface $Properties {

            /** QuotaValue key */
            key?: (string|null);

            /** QuotaValue value */
            value?: (number|null);

            /** Unknown fields preserved while decoding when enabled */
            $unknowns?: Uint8Array[];
        }

        /** Shape of a QuotaValue. */
        type $Shape = metadata.QuotaValue.$Properties;
    }

    /**
     * Properties of a ClientQuota.
     * @deprecated Use metadata.ClientQuota.$Properties instead.
     */
    interface IClientQuota extends metadata.ClientQuota.$Properties {
    }

    /** Represents a ClientQuota. */
    class ClientQuota {

        /**
         * Constructs a new ClientQuota.
         * @param [properties] Properties to set
         */
        constructor(properties?: metadata.ClientQuota.$Properties);

        /** Unknown fields preserved while decoding when enabled */
        $unknowns?: Uint8Array[];

        /** ClientQuota entity. */
        entity?: (metadata.QuotaEntity.$Properties|null);

        /** ClientQuota values. */
        values: metadata.QuotaValue.$Properties[];

        /**
         * Encodes the specified ClientQuota message. Does not implicitly {@link metadata.ClientQuota.verify|verify} messages.
         * @param message ClientQuota message or plain object to encode
         * @param [writer] Writer to encode to
         * @returns Writer
         */
        static encode(message: metadata.ClientQuota.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

        /**
         * Decodes a ClientQuota message from the specified reader or buffer.
         * @param reader Reader or buffer to decode from
         * @param [length] Message length if known beforehand
         * @returns {metadata.ClientQuota & metadata.ClientQuota.$Shape} ClientQuota
         * @throws {Error} If the payload is not a reader or valid buffer
         * @throws {$protobuf.util.ProtocolError} If required fields are missing
         */
        static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): metadata.ClientQuota & metadata.ClientQuota.$Shape;
    }

    namespace ClientQuota {

        /** Properties of a ClientQuota. */
        interface $Properties {

            /** ClientQuota entity */
            entity?: (metadata.QuotaEntity.$Properties|null);

            /** ClientQuota values */
            values?: (metadata.QuotaValue.$Properties[]|null);

            /** Unknown fields preserved while decoding when enabled */
            $unknowns?: Uint8Array[];
        }

        /** Shape of a ClientQuota. */
        type $Shape = metadata.ClientQuota.$Properties;
    }

    /**
     * Properties of a FeatureLevel.
     * @deprecated Use metadata.FeatureLevel.$Properties instead.
     */
    interface IFeatureLevel extends metadata.FeatureLevel.$Properties {
    }

    /** Represents a FeatureLevel. */
    class FeatureLevel {

        /**
         * Constructs a new FeatureLevel.
         * @param [properties] Properties to set
         */
        constructor(properties?: metadata.FeatureLevel.$Properties);

        /** Unknown fields preserved while decoding when enabled */
        $unknowns?: Uint8Array[];

        /** FeatureLevel name. */
        name: string;

        /** FeatureLevel level. */
        level: number;

        /**
         * Encodes the specified FeatureLevel message. Does not implicitly {@link metadata.FeatureLevel.verify|verify} messages.
         * @param message FeatureLevel message or plain object to encode
         * @param [writer] Writer to encode to
         * @returns Writer
         */
        static encode(message: metadata.FeatureLevel.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

        /**
         * Decodes a FeatureLevel message from the specified reader or buffer.
         * @param reader Reader or buffer to decode from
         * @param [length] Message length if known beforehand
         * @returns {metadata.FeatureLevel & metadata.FeatureLevel.$Shape} FeatureLevel
         * @throws {Error} If the payload is not a reader or valid buffer
         * @throws {$protobuf.util.ProtocolError} If required fields are missing
         */
        static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): metadata.FeatureLevel & metadata.FeatureLevel.$Shape;
    }

    namespace FeatureLevel {

        /** Properties of a FeatureLevel. */
        interface $Properties {

            /** FeatureLevel name */
            name?: (string|null);

            /** FeatureLevel level */
            level?: (number|null);

            /** Unknown fields preserved while decoding when enabled */
            $unknowns?: Uint8Array[];
        }

        /** Shape of a FeatureLevel. */
        type $Shape = metadata.FeatureLevel.$Properties;
    }

    /**
     * Properties of a State.
     * @deprecated Use metadata.State.$Properties instead.
     */
    interface IState extends metadata.State.$Properties {
    }

    /** Represents a State. */
    class State {

        /**
         * Constructs a new State.
         * @param [properties] Properties to set
         */
        constructor(properties?: metadata.State.$Properties);

        /** Unknown fields preserved while decoding when enabled */
        $unknowns?: Uint8Array[];

        /** State format. */
        format: number;

        /** State version. */
        version: number;

        /** State nextProducerId. */
        nextProducerId: number;

        /** State featureLevels. */
        featureLevels: metadata.FeatureLevel.$Properties[];

        /** State clusterConfigs. */
        clusterConfigs: metadata.ConfigEntry.$Properties[];

        /** State brokers. */
        brokers: metadata.Broker.$Properties[];

        /** State topics. */
        topics: metadata.Topic.$Properties[];

        /** State resourceConfigs. */
        resourceConfigs: metadata.ConfiguredResource.$Properties[];

        /** State accessRules. */
        accessRules: metadata.AccessRule.$Properties[];

        /** State scramCredentials. */
        scramCredentials: metadata.UserCredentials.$Properties[];

        /** State clientQuotas. */
        clientQuotas: metadata.ClientQuota.$Properties[];

        /** State delegationTokens. */
        delegationTokens: metadata.DelegationToken.$Properties[];

        /** State isBegun. */
        isBegun: boolean;

        /** State isEnded. */
        isEnded: boolean;

        /**
         * Encodes the specified State message. Does not implicitly {@link metadata.State.verify|verify} messages.
         * @param message State message or plain object to encode
         * @param [writer] Writer to encode to
         * @returns Writer
         */
        static encode(message: metadata.State.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

        /**
         * Decodes a State message from the specified reader or buffer.
         * @param reader Reader or buffer to decode from
         * @param [length] Message length if known beforehand
         * @returns {metadata.State & metadata.State.$Shape} State
         * @throws {Error} If the payload is not a reader or valid buffer
         * @throws {$protobuf.util.ProtocolError} If required fields are missing
         */
        static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): metadata.State & metadata.State.$Shape;
    }

    namespace State {

        /** Properties of a State. */
        interface $Properties {

            /** State format */
            format?: (number|null);

            /** State version */
            version?: (number|null);

            /** State nextProducerId */
            nextProducerId?: (number|null);

            /** State featureLevels */
            featureLevels?: (metadata.FeatureLevel.$Properties[]|null);

            /** State clusterConfigs */
            clusterConfigs?: (metadata.ConfigEntry.$Properties[]|null);

            /** State brokers */
            brokers?: (metadata.Broker.$Properties[]|null);

            /** State topics */
            topics?: (metadata.Topic.$Properties[]|null);

            /** State resourceConfigs */
            resourceConfigs?: (metadata.ConfiguredResource.$Properties[]|null);

            /** State accessRules */
            accessRules?: (metadata.AccessRule.$Properties[]|null);

            /** State scramCredentials */
            scramCredentials?: (metadata.UserCredentials.$Properties[]|null);

            /** State clientQuotas */
            clientQuotas?: (metadata.ClientQuota.$Properties[]|null);

            /** State delegationTokens */
            delegationTokens?: (metadata.DelegationToken.$Properties[]|null);

            /** State isBegun */
            isBegun?: (boolean|null);

            /** State isEnded */
            isEnded?: (boolean|null);

            /** Unknown fields preserved while decoding when enabled */
            $unknowns?: Uint8Array[];
        }

        /** Shape of a State. */
        type $Shape = metadata.State.$Properties;
    }
}
