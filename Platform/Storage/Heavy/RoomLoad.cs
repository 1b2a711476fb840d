namespace Platform.Storage;

/// <summary>What a <see cref="Lane"/> knows of the rooms, and what it does for them.</summary>
internal class RoomLoad
{
    public static RoomLoad OfProcess { get; } = new();

    public virtual bool IsLive => HeavyWork.RoomsAreLive;

    /// <summary>The thread pool has work for every core.</summary>
    public virtual bool NeedsEveryCore
    {
        get
        {
            ThreadPool.GetMaxThreads(out var max, out _);
            ThreadPool.GetAvailableThreads(out var available, out _);
            return max - available >= Environment.ProcessorCount;
        }
    }

    public virtual TimeProvider Time => TimeProvider.System;

    public virtual void Nap() => Thread.Sleep(1);

    /// <summary>Both young generations, or what survives would pile up in the older one. A full collection stays in the background.</summary>
    public virtual void CollectGarbage() => GC.Collect(1, GCCollectionMode.Forced, blocking: false);
}
