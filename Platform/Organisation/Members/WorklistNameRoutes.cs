using Platform.Http;

namespace Platform.Organisation;

/// <summary>
/// Whom the lines of 待办 are about. The lines are read all day for the badge, so the names are asked for apart, and only a
/// page that shows them counts as a look.
/// </summary>
[Tags("Desks")]
[OpenToUnconfirmed]
public sealed class WorklistNameRoutes : IRoutes
{
    public void Map(IEndpointRouteBuilder api) =>
        api.MapLazyGet("/desk/names", Read).Shows(Shown.Roster | Shown.Request, MemberActions.Look, "desk");

    private static async Task<Answer<DeskName[]>> Read(
        Acting acting,
        WorklistService service,
        NameRule names,
        Showing showing,
        CancellationToken cancellation
    )
    {
        var lines = Array.FindAll((await service.Read(acting, cancellation)).Matters, static it => it.Name is not null);
        var withheld = await names.Withheld(
            new ListReader(acting),
            lines.Select(static it => it.Name!.Person).OfType<string>()
        );
        bool IsShown(WorkItemView line) => line.Name!.Person is not { } person || !withheld.Contains(person);
        // The officer on a case reads its subject even if the name is withheld.
        WorkItemView[] shown =
        [
            .. lines.Where(IsShown),
            .. lines
                .Where(it => it.Kind == WorkItemKind.Case && !IsShown(it))
                .Select(static it => it with { Name = new WorkItemName("", null, it.Name!.Detail) }),
        ];
        showing.LogAccessTo(shown.Select(static it => it.Name!.Person ?? it.Node));
        return Array.ConvertAll(shown, static it => new DeskName(
            it.Kind,
            it.Node,
            it.Id,
            it.Name!.Text,
            it.Name.Detail,
            it.Name.Person
        ));
    }
}

/// <summary>The person whom the most urgent matter of a line is about.</summary>
/// <param name="Detail">What they ask for: a phone number, or the subject of a case.</param>
public sealed record DeskName(WorkItemKind Kind, string Node, string Id, string Name, string? Detail, string? Member);
