namespace Modules.Study;

internal sealed record CorrectStudio(
    string? RequestId,
    [Text(StudyRules.TitleCodePoints)] string? Name,
    [Optional, Text(300, Lines = true)] string? About,
    FieldValues? Was = null
) : IEdit;

internal sealed record RemoveStudio(string? RequestId);

/// <summary>Takes an item that was taken over from another organisation off the node's own shelf.</summary>
internal sealed record GiveBackItem(string? RequestId, string? Item);

/// <summary>What those who publish for a node can put right about its studios and the items that it took over.</summary>
internal sealed class StudyAmendments(CommandRunner commands, HubDatabase database, StudyService study, Shelves shelves)
    : IFeature
{
    public Task<Refusal?> Correct(Actor actor, string id, CorrectStudio request) =>
        OnStudio(actor, id, request.RequestId, StudyActions.CorrectStudio, studio =>
        {
            if (
                Edits.Merge(request, request with { Name = studio.Name, About = studio.About }, out var edit) is
                { } clash
            )
            {
                return Task.FromResult<Changes>(clash);
            }

            var (name, about) = (Texts.Required(() => edit.Name), Texts.Optional(() => edit.About));
            Sql items = $"select item from study_text where studio = {id}";
            return Task.FromResult(
                name is null ? StudyRefusals.Title
                : about is null ? CommonRefusals.Invalid
                : new Changes()
                    .Must(
                        $"update study_studio set name = {name}, about = {about} where id = {id} and name = {studio.Name} and about = {studio.About}"
                    )
                    .Then(Seen(items))
            );
        });

    public Task<Refusal?> Remove(Actor actor, string id, RemoveStudio request) =>
        OnStudio(actor, id, request.RequestId, StudyActions.RemoveStudio, async _ =>
        {
            Sql used = $"""
                select (select count(*) from study_text where studio = {id})
                    + (select count(*) from study_item where studio = {id})
                """;
            return await database.First<long>(used) > 0
                ? StudyRefusals.StudioUsed
                : new Changes().Must($"delete from study_studio where id = {id} and ({used}) = 0");
        });

    public Task<Refusal?> GiveBack(Actor actor, string node, GiveBackItem request) =>
        Run(actor, request.RequestId, $"give-back {request.Item} {node}", async () =>
        {
            var item = request.Item ?? "";
            Sql taken = $"""
                study_place where node = {node} and item = {item}
                    and item in (select id from study_item where id = {item} and node <> {node})
                """;
            return StudyRules.AuthorizePublish(actor, node) is { } refusal ? refusal
                : await database.First<long>($"select count(*) from {taken}") == 0 ? AmendmentRefusals.Nothing
                : new Changes()
                    .Must($"delete from {taken}")
                    .May($"insert into study_place_left (item, node) values ({item}, {node}) on conflict do nothing")
                    .Audit(StudyActions.GiveBack, node, item)
                    .NotifyPage(node, StudyService.Notice, item)
                    .Then(Seen($"{item}"));
        });

    /// <summary>Every web node reads these items again.</summary>
    private static Changes Seen(Sql items) =>
        new Changes()
            .Must($"update study_state set version = version + 1 where id = 1")
            .May(
                $"update study_item set changed = (select version from study_state where id = 1) where id in ({items})"
            );

    private Task<Refusal?> OnStudio(
        Actor actor,
        string id,
        string? request,
        string action,
        Func<StudioRow, Task<Changes>> decide
    ) =>
        Run(actor, request, $"{action} {id}", async () =>
            await study.Studio(id) is { } studio && StudyRules.AuthorizePublish(actor, studio.Node) is null
                ? new Changes().Audit(action, studio.Node, id).Then(await decide(studio))
                : CommonRefusals.NotFound
        );

    private async Task<Refusal?> Run(Actor actor, string? request, string subject, Func<Task<Changes>> decide)
    {
        var refusal = await commands.Run(actor.Member, request, subject, _ => decide());
        shelves.Forget();
        return refusal;
    }
}
