using System.Text.Json.Serialization;

namespace Modules.Meetings;

/// <summary>An office's own Word form for 会议记录.</summary>
/// <param name="Node">Whose it is: the organisation that was asked about, or one above it.</param>
/// <param name="By">The name of who uploaded it.</param>
[method: ExplicitConstructor]
internal sealed record RecordForm(
    string Node,
    string NodeName,
    [property: JsonIgnore] string Media,
    string Name,
    string By,
    DateTimeOffset At
);

/// <summary>Keeps the offices' forms. The nearest one on the way up the tree holds.</summary>
internal sealed class RecordForms(CommandRunner commands, HubDatabase database, MediaStore media) : IFeature
{
    public const int MaxBytes = 5 * 1024 * 1024;

    /// <summary>Null where the hub's own layout holds.</summary>
    public Task<RecordForm?> For(string path) =>
        database.First<RecordForm>(
            $"""
            select f.node, n.name as node_name, f.media, d.name, m.name as "by", f.at
            from record_form f join node n on n.id = f.node join media d on d.id = f.media join member m on m.id = f.made_by
            where f.node in {NodePaths.Upwards(path)} order by n.path desc limit 1
            """
        );

    public static Refusal? AuthorizeChange(Actor actor, NodeRow node) => DataRights.AuthorizeRolls(actor, node.Path);

    /// <summary>Takes a file whose content was checked, in the place of the node's earlier one.</summary>
    public Task<Refusal?> Set(Actor actor, NodeRow node, string? request, string name, Stream content) =>
        commands.Run(actor.Member, request, $"record form {node.Id}", async now =>
        {
            if (AuthorizeChange(actor, node) is { } refusal)
            {
                return refusal;
            }

            var file = await media.SaveAsync(
                new NewMedia(actor.Member, null, MediaPurpose.File, null, "application/octet-stream", 0, 0)
                {
                    Name = name,
                },
                content
            );
            return Drop(node)
                .Must(
                    $"insert into record_form (node, media, made_by, at) values ({node.Id}, {file.Id}, {actor.Member}, {now})"
                )
                .Audit(DocumentActions.SetForm, node.Id);
        });

    public async Task<Refusal?> Remove(Actor actor, NodeRow node) =>
        AuthorizeChange(actor, node)
        ?? await commands.Run(Drop(node).Audit(DocumentActions.RemoveForm, node.Id), actor.Member);

    private static Changes Drop(NodeRow node) =>
        new Changes().May(MediaStore.Remove(FileOf(node))).May($"delete from record_form where node = {node.Id}");

    private static Sql FileOf(NodeRow node) => $"id in (select media from record_form where node = {node.Id})";
}

/// <summary>Names in the audit. They are stored; never rename one.</summary>
internal static class DocumentActions
{
    public const string Export = "document.export";
    public const string RemoveForm = "document.remove-form";
    public const string SetForm = "document.set-form";
}
