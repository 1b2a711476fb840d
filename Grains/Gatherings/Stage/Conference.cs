using System.Text.RegularExpressions;

namespace Grains.Gatherings;

/// <summary>Sets the link to the company's own video conference; an empty text removes it.</summary>
/// <param name="Text">The link, or the whole invitation as the conference's app copies it.</param>
[GenerateSerializer, Immutable, Alias("set-conference")]
public sealed record SetConference(Actor By, [property: Id(0)] string Text) : RoomCommand(By), IOrder
{
    internal override Phase During => Phase.Planned | Phase.Open;

    internal override RoomAnswer DecideIn(Room room, Draft draft) => room.DecideConference(this, draft);
}

/// <summary>The sender opens the conference. Their phone will drop the hub's page, and they stay present.</summary>
[GenerateSerializer, Immutable, Alias("follow-conference")]
public sealed record FollowConference(Actor By) : RoomCommand(By)
{
    internal override RoomAnswer DecideIn(Room room, Draft draft) => room.DecideFollow(this, draft);
}

internal sealed partial class Room
{
    internal RoomAnswer DecideConference(SetConference set, Draft draft)
    {
        if (AskChair(set.By) is { } refusal)
        {
            return Refuse(refusal);
        }

        var link = LinkIn(set.Text);
        if (link is null && !string.IsNullOrWhiteSpace(set.Text))
        {
            return Refuse(StageRefusals.Link);
        }

        if (link is not null || Proceedings.ConferenceAt is not null)
        {
            draft.Add(PlanFact.Must($"update gathering set conference = {link} where id = {Id}"));
            var at = Math.Max(draft.At.ToUnixTimeMilliseconds(), (Proceedings.ConferenceAt ?? 0) + 1);
            Proceed(draft, Proceedings with { ConferenceAt = link is null ? null : at });
            draft.Audit(set.By.Member, StageActions.Conference, Id);
        }

        return Done with
        {
            At = draft.At,
        };
    }

    internal RoomAnswer DecideFollow(FollowConference follow, Draft draft)
    {
        if (Attendance.Find(follow.By.Member) is not { Inside: true } who)
        {
            return Refuse(Knows(follow.By) ? GatheringRefusals.NotInside : Rulebook.NotFound);
        }

        if (Proceedings.ConferenceAt is null)
        {
            return Refuse(StageRefusals.NoConference);
        }

        if (!who.IsInConference)
        {
            Attendance.FollowConference(who, draft.At);
            draft.Add(
                PlanFact.May(
                    $"update roster_line set conference_at = {draft.At} where gathering = {Id} and member = {who.Member}"
                )
            );
        }

        return Done with
        {
            At = draft.At,
        };
    }

    private void ForgetConference(Draft draft)
    {
        if (Proceedings.ConferenceAt is not null)
        {
            draft.Add(PlanFact.May($"update gathering set conference = null where id = {Id}"));
            draft.Add(PlanFact.May($"update roster_line set conference_at = null where gathering = {Id}"));
            Proceed(draft, Proceedings with { ConferenceAt = null });
        }
    }

    // A name before the host is how a link passes for another.
    private static string? LinkIn(string text) =>
        HttpsLink().Match(text).Value is { Length: > 0 and <= StageLimits.MaxLinkLength } found
        && Uri.TryCreate(found, UriKind.Absolute, out var link)
        && link.UserInfo.Length == 0
            ? link.AbsoluteUri
            : null;

    [GeneratedRegex("[Hh][Tt][Tt][Pp][Ss]://[!-~]+")]
    private static partial Regex HttpsLink();
}
