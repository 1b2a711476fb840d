using Microsoft.Extensions.DependencyInjection;
using Platform.Organisation;

namespace Grains.Branches;

/// <summary>
/// Decides when a grain reports up the tree: at most once a second after a change, and otherwise every
/// <see cref="BranchReports.RenewEvery"/>. It keeps the grain activated until it is stopped.
/// </summary>
/// <remarks>
/// If every level waited for a second of its own, a change would need five seconds to climb five levels. Instead each
/// level has a fixed moment within the second, the deepest first, so a change climbs the whole tree in one wave. Clocks
/// that differ between silos only make a report wait for the next wave.
/// </remarks>
internal sealed class ReportTimer(IGrainBase grain, TimeProvider clock, Action report)
{
    /// <summary>Gatherings report at the full second, before all organisations.</summary>
    public const int GatheringSlot = 0;

    private const int RootSlot = 6;
    private const int SlotMilliseconds = 100;

    /// <summary>A timer may fire a little early or late. This margin keeps it from using one slot twice.</summary>
    private static readonly TimeSpan HalfSecond = TimeSpan.FromMilliseconds(500);

    private readonly ISiloStatusOracle _silo =
        grain.GrainContext.ActivationServices.GetRequiredService<ISiloStatusOracle>();
    private IGrainTimer? _timer;
    private long? _reportedAt;
    private bool _isReportDue;

    /// <summary>The tenth of each second in which this grain reports.</summary>
    public int Slot
    {
        get;
        set
        {
            (var hasMoved, field) = (field != value, value);
            if (hasMoved && _isReportDue)
            {
                ScheduleNextWave();
            }
        }
    }

    /// <summary>The slot of an organisation, where the root has the depth 1. Levels below the sixth share a slot.</summary>
    public static int SlotAtDepth(int depth) => Math.Max(GatheringSlot + 1, RootSlot + 1 - depth);

    /// <summary>Has the grain report in the next wave.</summary>
    public void NoteChange()
    {
        if (!_isReportDue)
        {
            _isReportDue = true;
            ScheduleNextWave();
        }
    }

    public void Stop()
    {
        _timer?.Dispose();
        (_timer, _isReportDue) = (null, false);
    }

    private Task OnTick()
    {
        (_isReportDue, _reportedAt) = (false, clock.GetTimestamp());
        Schedule(notBefore: BranchReports.RenewEvery - HalfSecond);
        // While its silo stops, a report could only fail to activate the grain above.
        if (_silo.CurrentStatus == SiloStatus.Active)
        {
            report();
        }

        return Task.CompletedTask;
    }

    private void ScheduleNextWave()
    {
        var sinceLast = _reportedAt is { } last ? clock.GetElapsedTime(last) : HalfSecond;
        Schedule(notBefore: sinceLast < HalfSecond ? HalfSecond - sinceLast : TimeSpan.Zero);
    }

    private void Schedule(TimeSpan notBefore)
    {
        var millisecond = (clock.GetUtcNow() + notBefore).Millisecond;
        var dueTime = notBefore + TimeSpan.FromMilliseconds(((Slot * SlotMilliseconds) - millisecond + 1_000) % 1_000);
        if (_timer is null)
        {
            _timer = grain.RegisterGrainTimer(
                OnTick,
                new GrainTimerCreationOptions(dueTime, BranchReports.RenewEvery) { KeepAlive = true }
            );
        }
        else
        {
            _timer.Change(dueTime, BranchReports.RenewEvery);
        }
    }
}
