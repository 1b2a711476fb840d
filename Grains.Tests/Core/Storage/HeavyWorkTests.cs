using System.Globalization;
using Grains.Tests.Support;
using Platform.Storage;

namespace Grains.Tests.Core;

public sealed class HeavyWorkTests(SqliteFixture fixture) : IClassFixture<SqliteFixture>
{
    private static readonly AsyncLocal<string> Ambient = new();

    private readonly Rooms _rooms = new();

    [Fact]
    public async Task The_work_stays_off_the_pool_and_keeps_its_callers_context()
    {
        Ambient.Value = "turn";
        var seen = await HeavyWork.Run(async () =>
        {
            var first = Environment.CurrentManagedThreadId;
            await Task.Run(static () => { });
            await Task.Yield();
            return (
                first == Environment.CurrentManagedThreadId,
                Thread.CurrentThread.IsThreadPoolThread,
                Ambient.Value
            );
        });

        Assert.Equal((true, false, "turn"), seen);
        Assert.False(HeavyWork.IsCurrent);
    }

    [Fact]
    public async Task Faults_and_cancellation_reach_the_caller()
    {
        await Assert.ThrowsAsync<FormatException>(() => HeavyWork.Run(static () => throw new FormatException()));
        await Assert.ThrowsAsync<FormatException>(() =>
            Beside(static () => Task.FromResult(Lane.Current!.Compute<int>(static () => throw new FormatException())))
        );
        await Assert.ThrowsAnyAsync<OperationCanceledException>(() =>
            HeavyWork.Run(static () => Task.FromCanceled(new CancellationToken(canceled: true)))
        );
    }

    [Fact]
    public async Task What_the_work_did_not_wait_for_goes_on_after_its_end()
    {
        var later = new TaskCompletionSource();
        var left = await HeavyWork.Run(() => Task.FromResult(AfterAsync()));
        later.SetResult();

        Assert.False(await left.WaitAsync(Timing.Hang));

        async Task<bool> AfterAsync()
        {
            await later.Task;
            return HeavyWork.IsCurrent;
        }
    }

    [Theory]
    [InlineData(true, 30, 30)]
    [InlineData(false, 30, 0)]
    [InlineData(true, 5_000, 100)]
    public async Task It_waits_for_a_pause_of_live_rooms_but_not_for_ever(bool isLive, int busyMs, int expected)
    {
        (_rooms.Live, _rooms.BusyNaps) = (isLive, busyMs);

        await Beside(static async () =>
        {
            await Task.Yield();
            return true;
        });

        Assert.Equal(expected, _rooms.Naps);
    }

    [Fact]
    public async Task Beside_rooms_that_never_pause_it_gets_whole_slices()
    {
        _rooms.BusyNaps = int.MaxValue;

        await Beside(() =>
        {
            for (var worked = 0; worked < 10 * Lane.Slice.Milliseconds; worked++)
            {
                HeavyWork.GiveWay();
                _rooms.Pass();
            }

            return Task.FromResult(true);
        });

        Assert.Equal(10 * Lane.MaxRest.Milliseconds, _rooms.Naps);
    }

    [Fact]
    public async Task It_gives_way_inside_a_query_and_never_while_it_has_the_writer()
    {
        Sql counting =
            $"with recursive n (i) as (select 1 union all select i + 1 from n where i < 20000) select count(*) from n";
        _rooms.IsTimeRunning = true;

        var (reading, writing) = await Beside(async () =>
        {
            var before = _rooms.Looks;
            Assert.Equal(20_000, await fixture.Database.First<long>(counting));
            var read = _rooms.Looks - before;
            return (
                read,
                await fixture.Database.WriteAsync(
                    async (_, _) =>
                    {
                        var began = _rooms.Looks;
                        await Task.Yield();
                        await fixture.Database.First<long>(counting);
                        return _rooms.Looks - began;
                    },
                    default
                )
            );
        });

        Assert.InRange(reading, 100, int.MaxValue);
        Assert.Equal(0, writing);
    }

    [Fact]
    public async Task Its_garbage_is_collected_in_portions()
    {
        await Beside(() =>
        {
            for (var kilobytes = 0; kilobytes < 10.5 * Lane.PortionBytes / 1024; kilobytes++)
            {
                GC.KeepAlive(new byte[1000]);
                _rooms.Pass();
                HeavyWork.GiveWay();
            }

            return Task.FromResult(true);
        });

        Assert.Equal(10, _rooms.Collections);
    }

    [Fact]
    public async Task A_copy_between_files_never_leaves_the_lane()
    {
        var bytes = new byte[3_000_000];
        new Random(1).NextBytes(bytes);
        var (from, to) = (Path.Combine(fixture.Options.Data, "from"), Path.Combine(fixture.Options.Data, "to"));
        await File.WriteAllBytesAsync(from, bytes);
        _rooms.IsTimeRunning = true;

        var wasDone = await Beside(async () =>
        {
            await using FileStream source = HeavyFile.OpenRead(from),
                target = HeavyFile.Open(to, PrivateFiles.New(FileOptions.Asynchronous));
            var copying = source.CopyToAsync(target);
            var isDone = copying.IsCompleted;
            await copying;
            return isDone;
        });

        Assert.True(wasDone);
        Assert.InRange(_rooms.Looks, 40, int.MaxValue);
        Assert.Equal(bytes, await File.ReadAllBytesAsync(to));
    }

    [Fact]
    public async Task A_computation_has_a_lower_priority_that_nothing_else_gets_and_its_time_is_told_apart()
    {
        Tools.RequireLinux();
        var (usual, before) = (Niceness(), HeavyWork.Processor);

        var seen = await Beside(static () => Task.FromResult((Lane.Current!.Compute(Niceness), Niceness())));

        Assert.Equal((Math.Min(19, usual + 10), usual), seen);
        Assert.True(HeavyWork.Processor > before);

        // The 19th field of proc_pid_stat(5).
        static int Niceness() =>
            int.Parse(
                File.ReadAllText("/proc/thread-self/stat").Split(") ")[^1].Split(' ')[16],
                CultureInfo.InvariantCulture
            );
    }

    private Task<T> Beside<T>(Func<Task<T>> work) => new Lane(_rooms).Run(work).WaitAsync(Timing.Hang);

    private sealed class Rooms : RoomLoad
    {
        private long _milliseconds = 1;

        public bool Live { get; set; } = true;

        /// <summary>A millisecond passes whenever the clock is read.</summary>
        public bool IsTimeRunning { get; set; }
        public int BusyNaps { get; set; }
        public int Naps { get; private set; }
        public int Looks { get; private set; }
        public int Collections { get; private set; }

        public override bool IsLive => Live;

        public override TimeProvider Time => field ??= new Clock(this);

        public override bool NeedsEveryCore
        {
            get
            {
                Looks++;
                return Naps < BusyNaps;
            }
        }

        public void Pass() => _milliseconds++;

        public override void Nap()
        {
            Naps++;
            Pass();
        }

        public override void CollectGarbage() => Collections++;

        private sealed class Clock(Rooms rooms) : TimeProvider
        {
            public override long TimestampFrequency => 1_000;

            public override long GetTimestamp() => rooms._milliseconds += rooms.IsTimeRunning ? 1 : 0;
        }
    }
}
