using System.Text.Json.Serialization;
using Platform.Storage.Queries;

namespace Modules.Study;

public sealed record MarkScript(string? RequestId, [property: JsonRequired] bool Voiceable);

/// <summary>A study item as a text to read out.</summary>
/// <param name="Author">Who is credited for the text: its author, else its studio, else the organisation.</param>
/// <param name="Voiceable">It is marked 可配音.</param>
/// <param name="MayMark">The caller wrote it, or publishes for its organisation.</param>
[method: ExplicitConstructor]
public sealed record LessonScript(
    string Item,
    [property: JsonIgnore] string Node,
    string Title,
    string Author,
    bool Voiceable,
    bool MayMark
);

/// <summary>
/// Study items that members may voice. Removing the mark stops new recordings; the earlier ones stay.
/// </summary>
public sealed class LessonScripts(
    CommandRunner commands,
    HubDatabase database,
    Readership readers,
    LessonQueries lessons
) : IFeature
{
    /// <summary>Null if the member may not read the item.</summary>
    public async Task<LessonScript?> Find(Actor actor, string item, CancellationToken cancellation = default) =>
        (await Read(actor, $"i.id = {item}", cancellation)).FirstOrDefault();

    public async Task<LessonScript[]> ForMember(Actor actor, CancellationToken cancellation = default)
    {
        var levels = await lessons.Levels(actor);
        return await Read(actor, VoiceableAt(levels), cancellation);
    }

    public Task<Refusal?> Mark(Actor actor, string item, MarkScript request) =>
        commands.Run(actor.Member, request.RequestId, $"script {item} {request.Voiceable}", async now =>
            await Find(actor, item) is not { MayMark: true } script
                ? CommonRefusals.NotFound
                : new Changes()
                    .Audit(LessonActions.Script, item, script.Node)
                    .May(request.Voiceable ? Allow(item, now) : Disallow(item))
        );

    private async Task<LessonScript[]> Read(Actor actor, Sql which, CancellationToken cancellation)
    {
        var scripts = await database.Query<LessonScript>(
            $"""
            select i.id as item, i.node, t.title, coalesce(nullif(t.author, ''), s.name, n.name) as author, case
                when v.item is null then 0 else 1 end as voiceable,
                case when t.title <> ''
                and (i.member = {actor.Member}
                or i.node in {LessonRules.PublishesFor(actor)}) then 1 else 0 end as may_mark
            from study_item i join study_text t on t.item = i.id and t.version = i.version join node n on n.id = i.node
            left join study_studio s on s.id = t.studio left join lesson_script v on v.item = i.id
            where {which}
            """,
            cancellation
        );
        var readable = await readers.Readable(actor, [.. scripts.Select(static it => it.Item)], cancellation);
        return [.. scripts.Where(it => readable.ContainsKey(it.Item))];
    }

    private static Sql VoiceableAt(string[] levels) =>
        $"""
            v.item is not null and exists (select 1 from study_place p where p.item = i.id and p.node in {levels})
                order by v.at desc, i.id limit {Paging.Default}
            """;

    private static Sql Allow(string item, DateTimeOffset now) =>
        $"insert into lesson_script (item, at) values ({item}, {now}) on conflict do nothing";

    private static Sql Disallow(string item) => $"delete from lesson_script where item = {item}";
}
