using Grains.Gatherings;

namespace Modules.Study;

/// <summary>Corrects the title of a topic.</summary>
internal sealed record CorrectTopicTitle(
    string? RequestId,
    [Text(RoomLimits.TopicCodePoints)] string? Title,
    [Text(DecisionRecord.MaxReasonLength, Lines = true)] string? Reason,
    FieldValues? Was = null
) : IEdit;

/// <summary>A topic's author and its moderators correct its title. Only they read the earlier ones, which may have given offence.</summary>
internal sealed class TopicTitles(CommandRunner commands, HubDatabase database, Topics topics, Amendments amendments)
    : IFeature
{
    public Task<Refusal?> Correct(Actor actor, string id, CorrectTopicTitle request) =>
        commands.Run(actor.Member, request.RequestId, $"title {id}", async now =>
        {
            if (await topics.One(actor, id) is not { Title: { Length: > 0 } was })
            {
                return CommonRefusals.NotFound;
            }

            if (await AuthorIfEditable(actor, id) is not { } author)
            {
                return TopicRefusals.TitleOwner;
            }

            if (Edits.Merge(request, request with { Title = was }, out var edit) is { } clash)
            {
                return clash;
            }

            if (Texts.Required(() => edit.Title) is not { } title)
            {
                return TopicRefusals.Text;
            }

            if (title == was)
            {
                return AmendmentRefusals.Same;
            }

            var record = new DecisionRecord(AmendmentKind.TopicTitle, id, title) { Was = was, Members = [author] };
            return new Changes()
                .Must($"update forum_topic set title = {title} where id = {id} and title = {was}")
                .NotifyOpenPages(Topic.Notice, "")
                .Then(record.By(actor, request.Reason, now));
        });

    public async Task<Topic?> WithHistory(Actor actor, string id, CancellationToken cancellation)
    {
        var topic = await topics.One(actor, id, cancellation);
        if (topic is not { Title.Length: > 0 } || await AuthorIfEditable(actor, id) is null)
        {
            return topic;
        }

        return topic with
        {
            Amendments = await amendments.GetAll(id),
            MayAmend = [AmendmentKind.TopicTitle],
        };
    }

    private async Task<string?> AuthorIfEditable(Actor actor, string id)
    {
        var (author, path) = await database.First<(string, string)>(
            $"select t.member, n.path from forum_topic t join node n on n.id = t.node where t.id = {id}"
        );
        return author == actor.Member || Rights.AuthorizeOfficer(actor, path) is null ? author : null;
    }
}
