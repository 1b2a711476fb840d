namespace Grains.Gatherings;

/// <summary>
/// Builds the first, unsigned version of a meeting's minutes when it closes: the attendance counts, the times and the
/// decisions. It deliberately leaves out who spoke how much.
/// </summary>
public static class MinutesDraft
{
    public const int RemarksCodePoints = 2_000;

    public static MinutesVersion Create(Room room)
    {
        var body = new MinutesBody(
            room.Counts,
            room.Terms.OpenedAt!.Value,
            room.Terms.ClosedAt!.Value,
            [.. room.Decisions.Select(d => d.Text!)],
            Remarks: ""
        );
        return new MinutesVersion(
            1,
            room.Terms.ClosedAt.Value,
            body,
            SignedBy: null,
            SignedByName: null,
            SignedAt: null,
            Reason: null
        );
    }
}
