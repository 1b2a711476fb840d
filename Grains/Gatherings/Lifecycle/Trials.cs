using Platform.Notifications;
using Platform.Storage;

namespace Grains.Gatherings;

/// <summary>试开: a real gathering that counts for nothing while it runs, and whose records go with its end.</summary>
public static class Trials
{
    /// <summary>
    /// Only a flash gathering that begins now can be a trial, because nothing may outlast it: a vote changes standings, and an SMS,
    /// a call at night and the calls of what members founded are each counted against a limit or put on record.
    /// </summary>
    public static Refusal? Validate(GatheringInfo info) =>
        !info.Trial ? null
        : OutsideTree.IsOutside(info.NodePath) ? GatheringRefusals.TrialOrganisation
        : info is not { Type: GatheringType.Flash, Sms: false, Emergency: null, Activity: null } || info.WasPlanned()
            ? GatheringRefusals.TrialPlain
        : null;

    private static Sql SummonerOf(string id) => $"select summoner from gathering where id = {id}";

    /// <summary>
    /// Takes away all that a room stores. The rows of the log stay without their content, because a log has no gaps.
    /// </summary>
    internal static SqlWrite[] Forget(string id) =>
        [
            SqlWrite.May(
                $"""
                update message set kind = case when kind in ('Opened', 'Closed') then kind else 'Reactions' end,
                    author = null, client_id = null, target = null, body = {LogPrivacy.Blank}
                where gathering = {id}
                """
            ),
            SqlWrite.May(DueLines.Forget(id, Listed(id))),
            SqlWrite.May(CommandWrite.ForgetMade(SummonerOf(id), id)),
            SqlWrite.May($"delete from attendance_mark where gathering = {id}"),
            SqlWrite.May($"delete from reaction where gathering = {id}"),
            SqlWrite.May($"delete from ballot where gathering = {id}"),
            SqlWrite.May($"delete from prepared_poll where gathering = {id}"),
            SqlWrite.May($"delete from flag where gathering = {id}"),
            SqlWrite.May($"delete from flag_time where gathering = {id}"),
            SqlWrite.May($"delete from appeal where gathering = {id}"),
            SqlWrite.May($"delete from agenda_gist where gathering = {id}"),
            SqlWrite.May($"delete from minutes_field where gathering = {id}"),
            SqlWrite.May(MediaStore.Remove(Photos(id))),
            SqlWrite.May($"delete from minutes_photo where gathering = {id}"),
            SqlWrite.May($"delete from agenda_proposal where gathering = {id}"),
            SqlWrite.May($"delete from meeting_paper where gathering = {id}"),
            SqlWrite.May(MediaStore.Remove($"gathering = {id}")),
            SqlWrite.May($"delete from guest_link where gathering = {id}"),
            SqlWrite.May($"delete from hall where gathering = {id}"),
            .. Decks.Erase(id).Append(Films.Erase(id)).Concat(Breakouts.Erase(id)).Select(SqlWrite.May),
            .. OpinionRows.Forget(id).Select(SqlWrite.May),
            SqlWrite.May($"delete from breakout where gathering = {id}"),
            SqlWrite.May(InboxLines.Remove($"place = {id}")),
        ];

    private static Sql Photos(string id) => $"id in (select media from minutes_photo where gathering = {id})";

    private static Sql Listed(string id) => $"select member from roster_line where gathering = {id}";
}
