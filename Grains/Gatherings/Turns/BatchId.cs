namespace Grains.Gatherings;

/// <summary>
/// Names a batch of commands that may be sent again. Its sender has one batch in flight, and numbers them from 1.
/// The default names none: such a batch is decided each time it comes.
/// </summary>
[GenerateSerializer, Immutable, Alias("batch-id")]
public readonly record struct BatchId([property: Id(0)] Guid Sender, [property: Id(1)] long Number);
