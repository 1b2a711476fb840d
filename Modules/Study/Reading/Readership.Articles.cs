using Platform.Storage.Queries;

namespace Modules.Study;

/// <summary>Articles that members send in.</summary>
public sealed partial class Readership
{
    /// <summary>
    /// Offers an article to an organisation that the member reads. Its officers release it, or say why not.
    /// </summary>
    public Task<Refusal?> Send(Actor actor, SendArticle request) =>
        commands.Run(actor.Member, request.RequestId, $"article {request.Id}", async now =>
        {
            var (title, body) = (Texts.Optional(() => request.Title), Texts.Optional(() => request.Body));
            var text = new WorkingText(
                request.Column ?? StudyColumn.Society,
                title ?? "",
                body ?? "",
                "",
                "",
                "",
                Reprint: false
            );
            var reading = await Get(actor, OwnStudy.None);
            return !StudyService.IsId(request.Id)
                || text.Column is StudyColumn.News or StudyColumn.Links
                || !Enum.IsDefined(text.Column)
                    ? CommonRefusals.Invalid
                : !reading.Nodes.Contains(request.Node ?? "")
                || await organisation.Node(request.Node!, default) is not { } node
                    ? CommonRefusals.NotFound
                : title is null ? StudyRefusals.Title
                : body is null ? StudyRefusals.Text
                : StudyRules.ValidateReady(text, null) is { } lacks ? lacks
                : (await Articles(actor.Member)).Count(static it => it is { Version: 0, Stage: not StudyStage.Refused })
                >= StudyRules.MaxArticles
                    ? StudyRefusals.Articles
                : new Changes()
                    .Audit(StudyActions.Article, request.Id!, node.Id)
                    .NotifyPage(node.Id, StudyService.Notice, request.Id!)
                    .Must(
                        $"""
                        insert into study_item (id, node, col, stage, revision, title, body, author, source, link,
                            reprint, open, topics, reason, edited_name, edited_at, member, member_name, due_at)
                        values ({request.Id}, {node.Id}, {text.Column}, {StudyStage.Review}, 1, {title}, {body},
                            {actor.Name}, {""}, {""}, 0, 0, {""}, {""}, {actor.Name}, {now}, {actor.Member}, {actor.Name},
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
