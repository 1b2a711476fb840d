using Platform.Notifications;

namespace Modules.Study;

/// <summary>
/// Whom an emergency of a node is for: the same people as <see cref="Readership"/> finds one by one, in one statement.
/// </summary>
internal static class StudyAudience
{
    public static Sql Get(string node, string path) =>
        $"""
            with recursive sector (id) as (
                select id from node where id = {node}
                union
                select n.id from sector s join node n on n.sector_parent = s.id
                    or (n.parent = s.id and n.sector_parent is null)
            ), below (id) as (
                select id from sector union select id from node where path >= {path} and path < {Paths.End(path)}
            )
            select m.id as member from member m
            where m.node in (select id from below) and not exists (select 1 from membership c where c.member = m.id
                and c.kind = 'Card' and c.until is null)
            union
            select s.member from membership s where s.kind in ('Card', 'Seat', 'Virtual') and s.until is null
                and s.node in (select id from below)
            union
            select f.member from study_choice f join member m on m.id = f.member
            where f.kind = 'Node' and f.value = {node} and m.node in (select id from below)
            """;

    public static Sql Call(string item, string node, string path, DateTimeOffset now) =>
        InboxLines.Add(Get(node, path), item, Urgency.Emergency, item, now);
}

/// <summary>
/// Tells the level above of an emergency that nobody has signed within a day, even if it was withdrawn: the phones have
/// rung.
/// </summary>
[PartOf(OptionalPart.Study)]
internal sealed class UnsignedEmergencies(CommandRunner commands, HubDatabase database) : IFeature, IJob
{
    public JobInfo Info { get; } =
        new("unsigned-emergencies", "上报未补签的紧急发布", "Escalate unsigned emergency posts");

    public async Task Run(IGrainFactory grains, DateTimeOffset now, CancellationToken cancellation)
    {
        string[] roles = [.. StudyRules.Publishers.Select(static role => role.ToString())];
        var due = await database.Query<string>(
            $"""
            select id from study_item
            where urgent_at <= {now - StudyRules.SignWithin} and signed_at is null and alarmed_at is null
            """,
            cancellation
        );
        await JobTurn.Each(due, async item =>
        {
            var above = await database.Query<string>(
                $"""
                select distinct o.member from study_item i join node n on n.id = i.node
                    join office o on o.node = coalesce(n.parent, n.id)
                where i.id = {item} and o.role in {roles} and o.ended_at is null
                """,
                cancellation
            );
            var changes = new Changes().Must(
                $"update study_item set alarmed_at = {now} where id = {item} and alarmed_at is null and signed_at is null"
            );
            foreach (var member in above)
            {
                changes
                    .Push(member, StudyService.Notice, item)
                    .May(
                        InboxLines.AddFor(
                            member,
                            $"{StudyNoticeTarget.Unsigned}/{item}",
                            Urgency.Soon,
                            MorningDigest.Place,
                            now
                        )
                    );
            }

            await commands.Run(changes);
        });
    }
}
