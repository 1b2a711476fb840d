namespace Modules.Study;

/// <summary>
/// Brings each post in line with its item: the current text while that is open to everyone, otherwise nothing. It keeps no
/// state of its own, so after a crash it repeats the call under the same id.
/// </summary>
[PartOf(OptionalPart.Study)]
internal sealed class PlatformSync(
    CommandRunner commands,
    HubDatabase database,
    StudyService study,
    MediaStore media,
    IPlatformPort port,
    TimeProvider clock
) : IFeature, IJob
{
    private const int BatchSize = 20;
    private const int MaxDoublings = 5;
    private static readonly TimeSpan FirstRetry = TimeSpan.FromSeconds(15);

    /// <summary>
    /// How long a correction or removal may fail before officers are asked. The calls go on meanwhile.
    /// </summary>
    private static readonly TimeSpan Patience = TimeSpan.FromMinutes(10);

    public JobInfo Info { get; } =
        new("platform-posts", "同步外部平台的内容", "Update posts on other platforms")
        {
            Patience = TimeSpan.FromHours(1),
            SendsOut = true,
        };

    public Task Run(IGrainFactory grains, DateTimeOffset now, CancellationToken cancellation) => Round();

    internal async Task Round()
    {
        var now = clock.Now();
        var due = await database.Query<DuePost>(
            $"""
            select p.item, p.platform, p.id, p.version as posted, i.version, p.attempts, p.revision, p.changed_at,
                case when i.withdrawn_at is null and t.open = 1 then 1 else 0 end as wanted
            from study_post p join study_item i on i.id = p.item join study_text t on t.item = i.id
                and t.version = i.version
            where p.next_at <= {now} and (i.withdrawn_at is not null or exists (select 1 from study_place q
                where q.item = i.id and q.at <= {now}))
            order by p.next_at limit {BatchSize}
            """
        );
        await JobTurn.All(due, post => Send(post, now));
    }

    private async Task Send(DuePost post, DateTimeOffset now)
    {
        var retry = FirstRetry * (1 << Math.Min(post.Attempts, MaxDoublings));
        Sql row = $"item = {post.Item} and id = {post.Id}";
        var claim = new Changes().Must(
            $"update study_post set attempts = attempts + 1, revision = revision + 1, next_at = {now + retry} where {row} and revision = {post.Revision}"
        );
        if (await commands.Run(claim) is not null || await study.Find(post.Item) is not { } item)
        {
            return;
        }

        var answer = post.Wanted
            ? await port.Publish(post.Platform, post.Id, await TextOf(item, post.Version))
            : await port.Remove(post.Platform, post.Id);
        DateTimeOffset? next =
            answer.Outcome == PlatformOutcome.TryLater
                ? now + (answer.RetryAfter > retry ? answer.RetryAfter.Value : retry)
                : null;
        var isOutdated = !post.Wanted || post.Posted > 0;
        var state = answer.Outcome switch
        {
            PlatformOutcome.Done => post.Wanted ? PostState.Published : PostState.Removed,
            PlatformOutcome.Refused when !isOutdated => PostState.Refused,
            PlatformOutcome.TryLater when !isOutdated || next < post.ChangedAt + Patience => PostState.Pending,
            _ => PostState.RemoveByHand,
        };
        // What the platform shows is true in any case. The state only holds if the item has not changed during the call.
        await commands.Run(
            await study.NotifyPublishers(
                new Changes()
                    .May(
                        $"update study_post set url = coalesce({answer.Url}, url), version = {(state == PostState.Published ? post.Version : post.Posted)} where {row}"
                    )
                    .May(
                        $"update study_post set state = {state}, note = {answer.Note}, next_at = {next} where {row} and revision = {post.Revision + 1}"
                    ),
                item
            )
        );
    }

    private async Task<PlatformText> TextOf(WorkingItem item, long version)
    {
        var text = (
            await database.First<StudyText>(
                $"""
                select item, version, title, body, minutes, author, source, link, reprint, editor, reason, at
                    from study_text where item = {item.Id} and version = {version}
                """
            )
        )!;
        var pictures = new Dictionary<string, byte[]>();
        foreach (var id in Prose.Pictures(text.Body).Select(static it => it.Id).Distinct())
        {
            if (await media.FindAsync(id) is { } picture && await media.OpenAsync(picture) is { } stream)
            {
                await using (stream)
                {
                    await stream.ReadExactlyAsync(pictures[id] = new byte[picture.Bytes]);
                }
            }
        }

        return new PlatformText(
            item.Node,
            version,
            text.Title,
            text.Body,
            text.Author,
            text.Source,
            text.Link,
            text.Editor,
            text.Reason,
            pictures
        );
    }

    /// <param name="Posted">The version that the platform is known to show.</param>
    [method: ExplicitConstructor]
    private sealed record DuePost(
        string Item,
        ContentPlatform Platform,
        string Id,
        long Posted,
        long Version,
        int Attempts,
        long Revision,
        DateTimeOffset ChangedAt,
        bool Wanted
    );
}
