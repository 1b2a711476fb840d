namespace Platform.Storage;

/// <summary>
/// The lane for zips, photos, imports, backups and whatever else computes or copies for long. Such work never runs on the
/// thread pool, where the rooms are served. While rooms are live, it also waits for their pauses.
/// </summary>
/// <remarks>Static, because the processor, the heap and the pool belong to the process.</remarks>
public static class HeavyWork
{
    private const long LiveForMilliseconds = 3_000;
    private static long _liveUntil;

    /// <summary>The processor time that the lane has taken. Zero on other systems than Linux.</summary>
    public static TimeSpan Processor => ThreadTime.Total;

    public static bool IsCurrent => Lane.Current is not null;

    internal static bool RoomsAreLive => Environment.TickCount64 < Volatile.Read(ref _liveUntil);

    /// <summary>Holds for a few seconds, so a node says it again and again.</summary>
    public static void NoteLiveRooms() => Volatile.Write(ref _liveUntil, Environment.TickCount64 + LiveForMilliseconds);

    /// <summary>
    /// The work gives way at every await, inside SQLite's queries, and when it reads or writes a <see cref="HeavyFile"/>.
    /// A long loop without any of these calls <see cref="GiveWay"/>.
    /// </summary>
    public static Task<T> Run<T>(Func<Task<T>> work) => new Lane(RoomLoad.OfProcess).Run(work);

    /// <inheritdoc cref="Run{T}"/>
    public static Task Run(Func<Task> work) =>
        Run(async () =>
        {
            await work();
            return true;
        });

    /// <summary>
    /// For a library's call that cannot stop halfway: beside live rooms it gets a lower priority instead. It must start no
    /// task, because a thread of the pool that it caused to start would keep that priority.
    /// </summary>
    public static Task<T> Compute<T>(Func<T> work) => Run(() => Task.FromResult(Lane.Current!.Compute(work)));

    /// <summary>Computes the file that the work writes.</summary>
    public static Task<byte[]> Write(Action<Stream> work) =>
        Compute(() =>
        {
            using var file = new MemoryStream();
            work(file);
            return file.ToArray();
        });

    /// <summary>Cheap enough for every row. Outside the lane it does nothing.</summary>
    public static void GiveWay() => Lane.Current?.GiveWay();
}
