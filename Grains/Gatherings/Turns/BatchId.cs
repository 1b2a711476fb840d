namespace Grains.Gatherings;

/// <summary>
/// The idempotency key of a batch of commands that a web node sends to a room's grain. A sender has one batch in
/// flight, and numbers its batches from 1. A batch with the default value has no key, and is decided each time it
/// arrives.
/// </summary>
[GenerateSerializer, Immutable, Alias("batch-id")]
public readonly record struct BatchId([property: Id(0)] Guid Sender, [property: Id(1)] long Number);
