using Platform.Storage.Queries;

namespace Modules.Study;

/// <summary>Where an item stands on another platform. The names are stored; never rename one.</summary>
internal enum PostState
{
    /// <summary>The post, its correction or its removal is on the way.</summary>
    Pending,
    Published,

    /// <summary>The platform did not accept it. Nothing is there.</summary>
    Refused,

    /// <summary>An outdated or withdrawn text may still be there, and an officer has to remove it.</summary>
    RemoveByHand,
    Removed,
}

/// <summary>An item's copy on another platform.</summary>
/// <param name="Note">What the platform said about the last call.</param>
[method: ExplicitConstructor]
internal sealed record PlatformPost(ContentPlatform Platform, PostState State, string? Url, string? Note);

/// <param name="MayPost">The caller may send the item to other platforms now.</param>
internal sealed record PlatformsView(bool MayPost, IReadOnlyList<PlatformPost> Posts);

/// <summary>Names the platform that a command is about.</summary>
internal sealed record OnPlatform(string? RequestId, ContentPlatform? Platform);

/// <summary>What officers decide about other platforms. <see cref="PlatformSync"/> carries it out.</summary>
[PartOf(OptionalPart.Study)]
internal sealed class PlatformPosts(
    CommandRunner commands,
    HubDatabase database,
    StudyService study,
    IPlatformPort port
) : IFeature, IWorklistSource
{
    public async Task<PlatformsView?> Find(Actor actor, string id, CancellationToken cancellation = default) =>
        await study.Open(actor, id, cancellation) is not { } item
            ? null
            : new PlatformsView(
                await AuthorizePost(actor, item) is null,
                await database.Query<PlatformPost>(
                    $"select platform, state, url, note from study_post where item = {id} order by platform",
                    cancellation
                )
            );

    /// <summary>Changes nothing while an earlier post may still be there.</summary>
    public Task<Refusal?> Post(Actor actor, string id, OnPlatform request) =>
        Run(actor, id, request, StudyActions.Post, async (item, platform, now) => await AuthorizePost(actor, item)
                is { } refusal
                ? refusal
                : new Changes()
                    .May(
                        $"delete from study_post where item = {id} and platform = {platform} and state in ({PostState.Refused}, {PostState.Removed})"
                    )
                    .May(
                        $"""
                        insert into study_post (item, platform, id, state, changed_at, next_at)
                        values ({id}, {platform}, {Ids.New("o-")}, {PostState.Pending}, {now}, {now})
                        on conflict do nothing
                        """
                    ));

    public Task<Refusal?> ConfirmRemoved(Actor actor, string id, OnPlatform request) =>
        Run(actor, id, request, StudyActions.PostRemoved, async (_, platform, now) =>
        {
            Sql listed = $"item = {id} and platform = {platform} and state = {PostState.RemoveByHand}";
            return await database.First<long>($"select count(*) from study_post where {listed}") == 0
                ? StudyRefusals.Stage
                : new Changes().Must(
                    $"update study_post set state = {PostState.Removed}, note = null, next_at = null, changed_at = {now}, revision = revision + 1 where {listed}"
                );
        });

    async Task<IEnumerable<WorkItem>> IWorklistSource.GetWorkItems(
        Actor officer,
        DateTimeOffset now,
        CancellationToken cancellation
    )
    {
        string[] own =
        [
            .. officer.Offices.Where(static it => StudyRules.Publishers.Contains(it.Role)).Select(static it => it.Node),
        ];
        return own.Length == 0
            ? []
            : (
                await database.Query<(string Id, string Title, DateTimeOffset Since)>(
                    $"""
                    select i.id, i.title, min(p.changed_at) as since from study_post p
                        join study_item i on i.id = p.item
                    where p.state = 'RemoveByHand' and i.node in {own} group by i.id, i.title
                        order by since limit {Paging.Max}
                    """,
                    cancellation
                )
            ).Select(static it => new WorkItem(WorkItemKind.Platform, it.Id, it.Title, it.Since, null));
    }

    /// <summary>Committed with every correction and withdrawal, so that no restart can lose one.</summary>
    internal static Sql Follow(string item, DateTimeOffset now) =>
        $"""
            update study_post set state = {PostState.Pending}, note = null, attempts = 0, changed_at = {now},
                next_at = {now}, revision = revision + 1
            where item = {item} and state not in ({PostState.Refused}, {PostState.Removed})
            """;

    // The released text has to be open: a tick in the draft has not been reviewed.
    private async Task<Refusal?> AuthorizePost(Actor actor, WorkingItem item) =>
        StudyRules.AuthorizePublish(actor, item.Node)
        ?? (
            item.WithdrawnAt is not null
            || await database.First<long>(
                $"select count(*) from study_text where item = {item.Id} and version = {item.Version} and open = 1"
            ) == 0
                ? StudyRefusals.NotOpen
            : port.IsOn ? null
            : StudyRefusals.NoPlatforms
        );

    private Task<Refusal?> Run(
        Actor actor,
        string id,
        OnPlatform request,
        string action,
        Func<WorkingItem, ContentPlatform, DateTimeOffset, Task<Changes>> decide
    ) =>
        commands.Run(actor.Member, request.RequestId, $"{action} {id} {request.Platform}", async now =>
            await study.Open(actor, id) is not { } item ? CommonRefusals.NotFound
            : request.Platform is not { } platform || !Enum.IsDefined(platform) ? CommonRefusals.Invalid
            : await study.NotifyPublishers((await decide(item, platform, now)).Audit(action, id, $"{platform}"), item)
        );
}
