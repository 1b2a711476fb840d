using System.Text.Json;

namespace Modules.Supervision;

/// <summary>
/// 党务公开: drafted from facts, with an officer's words. Nobody waits for a consent: until it is given, the name is left
/// out.
/// </summary>
internal sealed class BulletinService(
    CommandRunner commands,
    HubDatabase database,
    IOrganisationStore organisation,
    BulletinQueries bulletins,
    HubCalendar calendar
) : IFeature, INodeEnds
{
    public const string Notice = "bulletin";

    public Task<CommandOutcome> Draft(Actor actor, string id, DraftBulletin request) =>
        commands.RunFor(actor.Member, request.RequestId, $"bulletin {id} {request.Period}", async now =>
        {
            if (
                await organisation.Node(id, default) is not { Kind: not NodeKind.Group } node
                || !BulletinQueries.MayWrite(actor, node.Path)
            )
            {
                return CommonRefusals.NotFound;
            }

            if (Period.Parse(request.Period) is not { } period || period.First > calendar.DateOf(now))
            {
                return CommonRefusals.Invalid;
            }

            var (bulletin, title) = (Ids.New("bu-"), $"{node.Name}{NameOf(period)}党务公开");
            Sql open =
                $"select id from bulletin where node = {id} and period = {period.Id} and published_at is null and withdrawn_at is null";
            return await database.First<string>(open) is { } known
                ? new Changes().Answer(known)
                : new Changes()
                    .Answer(bulletin)
                    .Must(
                        $"""
                        insert into bulletin (id, node, period, title, words, version, edited_at)
                        select {bulletin}, {id}, {period.Id}, {title}, '', 1, {now} where not exists ({open})
                        """
                    );
        });

    public Task<Refusal?> Write(Actor actor, string id, WriteBulletin request) =>
        commands.Run(actor.Member, request.RequestId, $"write {id} {request.Version} {request.Publish}", async now =>
        {
            if (await bulletins.Row(id) is not { } row || !BulletinQueries.MayWrite(actor, row.Path))
            {
                return CommonRefusals.NotFound;
            }

            var (title, words) = (Texts.Required(() => request.Title), PlainText.Clean(request.Words, lines: true));
            // The title goes into lists, where no consent could be taken back.
            var refusal =
                row.PublishedAt is not null ? BulletinRefusals.Published
                : row.Version != request.Version ? BulletinRefusals.Changed
                : title is null
                || await bulletins.Named(row.Path, title.Replace(row.NodeName, "", StringComparison.Ordinal)) is not []
                    ? BulletinRefusals.Title
                : request.Publish
                && (
                    request.PostedOn < Period.Parse(row.Period)!.Value.First
                    || request.PostedOn >= calendar.DateOf(row.NodeCreatedAt)
                )
                    ? BulletinRefusals.PostedOn
                : null;
            if (refusal is not null)
            {
                return refusal;
            }

            var facts = await bulletins.Facts(row);
            var changes = (
                await RequestForNames(row, BulletinQueries.Texts(words, facts), words != row.Words, now)
            ).Must(
                $"update bulletin set title = {title}, words = {words}, version = version + 1, edited_at = {now} where id = {id} and version = {row.Version} and withdrawn_at is null"
            );
            DateTimeOffset? postedAt = request is { Publish: true, PostedOn: { } day }
                ? calendar.At(day, TimeOnly.MinValue)
                : null;
            return !request.Publish
                ? changes
                : NotifyPages(changes, row)
                    .TouchDuties(row.Node, request.PostedOn?.Year)
                    .Audit(BulletinActions.Publish, row.Node, id)
                    .Must(
                        $"update bulletin set published_at = {now}, posted_at = {postedAt}, facts = {JsonSerializer.Serialize(facts)} where id = {id}"
                    );
        });

    /// <summary>Discards a draft, or takes a published bulletin back.</summary>
    public Task<Refusal?> Withdraw(Actor actor, string id, WithdrawBulletin request) =>
        commands.Run(actor.Member, request.RequestId, $"withdraw {id}", async now =>
            await bulletins.Row(id) is not { } row || !BulletinQueries.MayWrite(actor, row.Path)
                ? CommonRefusals.NotFound
                : NotifyPages(new Changes(), row)
                    .TouchDuties(row.Node, calendar.DateOf(row.PostedAt ?? row.PublishedAt ?? now).Year)
                    .Audit(BulletinActions.Withdraw, row.Node, id)
                    .May($"delete from bulletin_name where bulletin = {id}")
                    .Must(
                        $"update bulletin set withdrawn_at = {now}, words = '', facts = null where id = {id} and withdrawn_at is null"
                    )
        );

    public async Task<Refusal?> Agree(Actor actor, string id, AgreeToName request) =>
        await bulletins.Row(id) is not { } row || (await bulletins.Names(id)).All(it => it.Member != actor.Member)
            ? CommonRefusals.NotFound
            : await commands.Run(
                NotifyPages(new Changes(), row)
                    .Push(actor.Member, Notice, id)
                    .May(
                        $"update bulletin_name set agreed = {request.Agreed} where bulletin = {id} and member = {actor.Member}"
                    ),
                actor.Member
            );

    void INodeEnds.Merges(Changes changes, string node, string into, TreeEvent change) =>
        changes.May(
            $"update bulletin set node = {into}, merged_from = coalesce(merged_from, node) where node = {node}"
        );

    /// <param name="isRewritten">Who agreed to other words is asked again.</param>
    private async Task<Changes> RequestForNames(BulletinRow row, string text, bool isRewritten, DateTimeOffset now)
    {
        var (named, before) = (await bulletins.Named(row.Path, text), await bulletins.Names(row.Id));
        var changes = before
            .ExceptBy(named.Select(static it => it.Member), static it => it.Member)
            .Aggregate(new Changes(), (all, gone) =>
                all.May($"delete from bulletin_name where bulletin = {row.Id} and member = {gone.Member}")
            );
        foreach (
            var person in named.Where(it =>
                before.FirstOrDefault(one => one.Member == it.Member) is not { } known
                || (isRewritten && known.Agreed == true)
            )
        )
        {
            changes.Push(person.Member, Notice, row.Id);
            changes
                .May(new Notification(person.Member, Urgency.Soon, now, BulletinNoticeTarget.Kind).Line)
                .May(
                    $"""
                    insert into bulletin_name (bulletin, member, name, at)
                        values ({row.Id}, {person.Member}, {person.Name}, {now})
                    on conflict (bulletin, member) do update set agreed = null, at = excluded.at
                    """
                );
        }

        return changes;
    }

    private static Changes NotifyPages(Changes changes, BulletinRow row) =>
        changes.NotifyWorklist(row.Node).NotifyPage(row.Node, Notice, row.Id);

    private static string NameOf(Period period) =>
        period.Cycle switch
        {
            Cycle.Month => $"{period.First.Year}年{period.First.Month}月",
            Cycle.Quarter => $"{period.First.Year}年第{"一二三四"[period.First.Month / 3]}季度",
            Cycle.HalfYear => $"{period.First.Year}年{"上下"[period.First.Month / 7]}半年",
            _ => $"{period.First.Year}年",
        };
}
