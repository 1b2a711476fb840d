using System.Globalization;

namespace Platform.Organisation;

/// <summary>The document that approves a move, merge or dissolution. The change itself takes effect when it is entered.</summary>
/// <param name="Day">Its date, not after today.</param>
/// <param name="Number">文号, at most 60 characters.</param>
public sealed record NodePaper(DateOnly? Day = null, [Text(60)] string? Number = null);

/// <summary>Puts the document of a past change right, or with an empty one takes it away.</summary>
/// <param name="Change">The <c>seq</c> of the change in the node's history.</param>
public sealed record CorrectNodePaper(string? RequestId, long Change, NodePaper? Paper, FieldValues? Was = null)
    : IEdit;

public sealed class NodePapers(CommandRunner commands, HubDatabase database, NodeArchive archive, HubCalendar calendar)
    : IFeature
{
    private const int FirstYear = 1921;

    public Task<Refusal?> Correct(Actor actor, string id, CorrectNodePaper request) =>
        commands.Run(actor.Member, request.RequestId, $"paper {id} {request.Change}", async now =>
        {
            if (await archive.Open(actor, id) is not { Node: var node } || !Rights.IsOfficerOf(actor, node.Path))
            {
                return CommonRefusals.NotFound;
            }

            if (TreeRules.AuthorizeNode(actor, node.Path) is { } refusal)
            {
                return refusal;
            }

            var versions = await database.Query<long>(
                $"""
                select version from organisation_change
                where seq = {request.Change} and kind = 'Node' and subject = {id}
                    and cause in ('moved', 'merged', 'dissolved')
                """
            );
            if (versions is not [var version])
            {
                return TreeRefusals.PaperChange;
            }

            Sql paper = $"node_paper where node = {id} and version = {version}";
            var (day, number) = await database.First<(string?, string?)>($"select day, number from {paper}");
            var stored = new NodePaper(day is null ? null : DateOnly.Parse(day, CultureInfo.InvariantCulture), number);
            // A paper that has changed meanwhile is not deleted, which has the command decided again.
            return Edits.Merge(request, request with { Paper = stored }, out var edit)
                ?? TreeService
                    .Touch(id)
                    .May($"delete from {paper} and coalesce(day, '') = {day ?? ""} and number = {number ?? ""}")
                    .Must($"update node set name = name where id = {id} and not {Sql.AnyRow(paper)}")
                    .Audit(TreeActions.Paper, id)
                    .Then(Note(id, edit.Paper, new TreeEvent(version, actor.Member, now)));
        });

    /// <summary>Part of the commit of the change.</summary>
    internal Changes Note(string node, NodePaper? paper, TreeEvent change)
    {
        var (day, number) = (paper?.Day, Texts.Optional(() => paper!.Number));
        if (day > calendar.DateOf(change.At) || day?.Year < FirstYear)
        {
            return TreeRefusals.PaperDay;
        }

        if (number is null)
        {
            return TreeRefusals.PaperNumber;
        }

        return day is null && number.Length == 0
            ? new Changes()
            : new Changes().Must(
                $"insert into node_paper (node, version, day, number) values ({node}, {change.Version}, {day}, {number})"
            );
    }
}
