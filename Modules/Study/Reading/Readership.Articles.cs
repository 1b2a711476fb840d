using Platform.Organisation;
using Platform.Storage.Queries;

namespace Modules.Study;

/// <summary>Articles that members send in.</summary>
public sealed partial class Readership
{
    /// <summary>
    /// Offers an article to an organisation that the member reads. Its officers release it, or say why not.
    /// </summary>
    public Task<Refusal?> Send(Actor by, SendArticle asked) =>
        commands.Run(by.Member, asked.RequestId, $"article {asked.Id}", async now =>
        {
            var (title, body) = (Texts.Optional(() => asked.Title), Texts.Optional(() => asked.Body));
            var text = new WorkingText(
                asked.Column ?? StudyColumn.Society,
                title ?? "",
                body ?? "",
                "",
                "",
                "",
                Reprint: false
            );
            var reading = await Of(by, OwnStudy.None);
            return !StudyService.IsId(asked.Id)
                || text.Column is StudyColumn.News or StudyColumn.Links
                || !Enum.IsDefined(text.Column)
                    ? Rulebook.Invalid
                : !reading.Nodes.Contains(asked.Node ?? "")
                || await organisation.Node(asked.Node!, default) is not { } node
                    ? Rulebook.NotFound
                : title is null ? StudyRefusals.Title
                : body is null ? StudyRefusals.Text
                : StudyRules.AskReady(text, null) is { } lacks ? lacks
                : (await Articles(by.Member)).Count(static it => it is { Version: 0, Stage: not StudyStage.Refused })
                >= StudyRules.MaxArticles
                    ? StudyRefusals.Articles
                : new Changes()
                    .Audit(StudyActions.Article, asked.Id!, node.Id)
                    .TellPage(node.Id, StudyService.Notice, asked.Id!)
                    .Must(
                        $"""
                        insert into study_item (id, node, col, stage, revision, title, body, author, source, link,
                            reprint, open, topics, reason, edited_name, edited_at, member, member_name, due_at)
                        values ({asked.Id}, {node.Id}, {text.Column}, {StudyStage.Review}, 1, {title}, {body},
                            {by.Name}, {""}, {""}, 0, 0, {""}, {""}, {by.Name}, {now}, {by.Member}, {by.Name},
                            {workingDays.EndOf(now, StudyRules.AnswerDays)})
                        """
                    );
        });

    /// <summary>What the member has sent in, the latest first.</summary>
    public Task<IReadOnlyList<OwnArticle>> Articles(string member, CancellationToken cancellation = default) =>
        database.Query<OwnArticle>(
            $"""
            select i.id, i.title, n.name as node_name, i.stage, i.due_at, i.answer, i.version from study_item i
                join node n on n.id = i.node
            where i.member = {member} order by i.edited_at desc, i.id limit {Paging.Default}
            """,
            cancellation
        );
}
