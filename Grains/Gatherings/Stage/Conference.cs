using System.Text.RegularExpressions;
using static Grains.Gatherings.RoomAnswers;

namespace Grains.Gatherings;

/// <summary>
/// Keeps a gathering's link to an external video conference. A member who follows the link still counts as present,
/// although their phone drops Hub's page.
/// </summary>
public sealed partial class Conference(Room room)
{
    /// <summary>Sets the link, or removes it if the text is blank.</summary>
    public RoomAnswer DecideConference(SetConference set, UnitOfWork work)
    {
        if (room.Chairing.AuthorizeChair(set.Actor) is { } refusal)
        {
            return Refuse(refusal);
        }

        var link = LinkIn(set.Text);
        if (link is null && !string.IsNullOrWhiteSpace(set.Text))
        {
            return Refuse(StageRefusals.Link);
        }

        if (link is not null || room.Proceedings.ConferenceAt is not null)
        {
            work.Add(SqlWrite.Must($"update gathering set conference = {link} where id = {room.Id}"));
            // The room's state holds not the link but when it was set, or null. That time rises with every new link.
            var at = Math.Max(work.At.ToUnixTimeMilliseconds(), (room.Proceedings.ConferenceAt ?? 0) + 1);
            room.SetProceedings(work, room.Proceedings with { ConferenceAt = link is null ? null : at });
            work.Audit(set.Actor.Member, StageActions.Conference, room.Id);
        }

        return Done with
        {
            At = work.At,
        };
    }

    public RoomAnswer DecideFollow(FollowConference follow, UnitOfWork work)
    {
        if (room.Attendance.Find(follow.Actor.Member) is not { Inside: true } who)
        {
            return Refuse(room.IsVisibleTo(follow.Actor) ? GatheringRefusals.NotInside : CommonRefusals.NotFound);
        }

        if (room.Proceedings.ConferenceAt is null)
        {
            return Refuse(StageRefusals.NoConference);
        }

        if (!who.IsInConference)
        {
            room.Attendance.FollowConference(who, work.At);
            work.Add(
                SqlWrite.May(
                    $"update roster_line set conference_at = {work.At} where gathering = {room.Id} and member = {who.Member}"
                )
            );
        }

        return Done with
        {
            At = work.At,
        };
    }

    /// <summary>
    /// When the gathering ends, removes the link and the roster's record of when members followed it.
    /// </summary>
    public void ForgetConference(UnitOfWork work)
    {
        if (room.Proceedings.ConferenceAt is not null)
        {
            work.Add(SqlWrite.May($"update gathering set conference = null where id = {room.Id}"));
            work.Add(SqlWrite.May($"update roster_line set conference_at = null where gathering = {room.Id}"));
            room.SetProceedings(work, room.Proceedings with { ConferenceAt = null });
        }
    }

    // Finds the link in pasted text. One with a user name before the host is rejected, because it can pose as another
    // site.
    private static string? LinkIn(string text) =>
        HttpsLink().Match(text).Value is { Length: > 0 and <= StageLimits.MaxLinkLength } found
        && Uri.TryCreate(found, UriKind.Absolute, out var link)
        && link.UserInfo.Length == 0
            ? link.AbsoluteUri
            : null;

    [GeneratedRegex("[Hh][Tt][Tt][Pp][Ss]://[!-~]+")]
    private static partial Regex HttpsLink();
}
