namespace Grains.Gatherings;

/// <summary>
/// Decides an officer's request to sign or amend a closed meeting's minutes, and adds the new version to the unit of
/// work. The request must name the latest version, and an amendment needs a reason.
/// </summary>
public sealed class Signing(Room room, UnitOfWork work)
{
    public SignAnswer Sign(Actor actor, int version, string remarks, string? reason, MinutesRecord? record)
    {
        if (!room.IsOfficer(actor))
        {
            return new SignAnswer(CommonRefusals.NotFound, null);
        }

        if (room.Terms.Voided)
        {
            return new SignAnswer(VoidRefusals.IsVoid, null);
        }

        if (room.Lifecycle.Minutes is not { } latest)
        {
            return new SignAnswer(MinutesRefusals.NotClosed, null);
        }

        var (note, why) = (PlainText.Clean(remarks, lines: true), PlainText.Clean(reason));
        if (IsRepeat(latest, actor, version, note, why))
        {
            return new SignAnswer(null, latest);
        }

        if ((room.Votes.Open is null ? ValidateSign(latest, version, note, why) : VoteRefusals.Running) is { } refusal)
        {
            return new SignAnswer(refusal, null);
        }

        var signed = latest.SignedAs(actor, work.At, note, why.Length > 0 ? why : null, record);
        room.Lifecycle.SignMinutes(work, signed);
        return new SignAnswer(null, signed);
    }

    public static Refusal? ValidateSign(MinutesVersion latest, int version, string note, string why) =>
        latest switch
        {
            _ when version != latest.Version => MinutesRefusals.Version,
            _ when PlainText.CodePoints(note) > MinutesDraft.RemarksCodePoints => MinutesRefusals.Remarks,
            { SignedBy: not null } when why.Length == 0 => MinutesRefusals.Reason,
            _ when PlainText.CodePoints(why) > RoomLimits.ReasonCodePoints => MinutesRefusals.Reason,
            _ => null,
        };

    // The officer's device is retrying a signature whose reply was lost.
    private static bool IsRepeat(MinutesVersion latest, Actor actor, int version, string note, string why) =>
        latest.SignedBy == actor.Member
        && latest.Version == version + 1
        && latest.Body.Remarks == note
        && (latest.Reason ?? "") == why;
}
