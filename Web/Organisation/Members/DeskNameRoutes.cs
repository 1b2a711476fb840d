using Grains.Organisation;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Routing;
using Web.Core;

namespace Web.Organisation;

/// <summary>
/// Whom the lines of 待办 are about. The lines are read all day for the badge, so the names are asked for apart, and only a
/// page that shows them counts as a look.
/// </summary>
[Tags("Desks")]
public sealed class DeskNameRoutes : IRoutes
{
    public void Map(IEndpointRouteBuilder api) => api.MapGet("/desk/names", Read);

    private static async Task<Answer<DeskName[]>> Read(
        Acting by,
        DeskService desk,
        IOrganisationStore organisation,
        WithheldNames names,
        Looks looks,
        CancellationToken cancellation
    )
    {
        var lines = Array.FindAll((await desk.Read(by, cancellation)).Matters, static it => it.Name is not null);
        var people = await organisation.Actors(
            [.. lines.Select(static it => it.Name!.Person).OfType<string>().Distinct()],
            cancellation
        );
        var withheld = await names.AmongAsync(
            by,
            [.. people.Values.Select(static it => new Subject(it.Member, it.Path))],
            cancellation
        );
        bool IsShown(MatterView line) => line.Name!.Person is not { } person || !withheld.Contains(person);
        // The officer on a case reads its subject even if the name is withheld.
        MatterView[] shown =
        [
            .. lines.Where(IsShown),
            .. lines
                .Where(it => it.Kind == MatterKind.Case && !IsShown(it))
                .Select(static it => it with { Name = new MatterName("", null, it.Name!.Detail) }),
        ];
        var refusals = await Task.WhenAll(
            shown
                .Select(static it => it.Name!.Person ?? it.Node)
                .Distinct()
                .Select(subject => looks.NoteAsync(by.Actor.Member, MemberActions.Look, subject, "desk"))
        );
        return refusals.OfType<Refusal>().FirstOrDefault() is { } refusal
            ? refusal
            : Array.ConvertAll(shown, static it => new DeskName(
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
public sealed record DeskName(MatterKind Kind, string Node, string Id, string Name, string? Detail, string? Member);
