namespace Grains.Gatherings;

/// <summary>
/// Writes the draft of the minutes from what the room knows: who came, in figures, and what was decided. Who spoke how
/// much stays out.
/// </summary>
public static class MinutesDraft
{
    public const int RemarksCodePoints = 2_000;

    public static MinutesVersion Write(Room room)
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
