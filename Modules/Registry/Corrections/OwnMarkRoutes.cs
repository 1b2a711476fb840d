using Grains.Gatherings;
using Modules.Meetings;

namespace Modules.Registry;

/// <summary>A member's own attendance at a meeting, with any dispute about it.</summary>
[Tags("Minutes")]
[OpenToUnconfirmed]
internal sealed class OwnMarkRoutes : IRoutes
{
    public void Map(IEndpointRouteBuilder api) => api.MapLazyGet("/gatherings/{id}/mark", Mark).Shows(Shown.Request);

    private static async Task<Answer<OwnMarkView>> Mark(
        string id,
        Acting acting,
        GatheringAccess access,
        OwnMarks marks,
        CatchUps catchUps,
        CorrectionService corrections,
        OpenDisputes disputes
    )
    {
        if (await access.OpenOwnLine(id, acting) is not { } entrance)
        {
            return CommonRefusals.NotFound;
        }

        var (info, member) = (entrance.Gathering.Info, entrance.Actor.Member);
        var dispute = (await corrections.OfMember(member))
            .Where(it => it.About == info.Id && it.State != CorrectionState.Withdrawn)
            .MaxBy(static it => (it.FiledAt, it.Level));
        return new OwnMarkView(
            await marks.Find(entrance.Gathering, member),
            OwnMarks.Choices(info.Type),
            dispute,
            await catchUps.Pending(info.Id, member),
            await catchUps.Notes(info.Id, RosterScope.KeepsAttendance(info, entrance.Actor) ? null : member),
            (await disputes.GetOriginalMarks(info.Id)).TryGetValue(member, out var first) ? first : null
        );
    }
}

/// <summary>The caller's mark at a meeting, and what they can do about it.</summary>
/// <param name="Choices">The marks that 有误 can ask for.</param>
/// <param name="Notes">The caller's own 补学; for the node's officers, everybody's.</param>
internal sealed record OwnMarkView(
    MeetingMark? Mark,
    MeetingMark[] Choices,
    Correction? Dispute,
    CatchUpTask? CatchUp,
    IReadOnlyList<CatchUpNote> Notes,
    MeetingMark? CorrectedFrom
);
