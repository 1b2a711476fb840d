using Microsoft.AspNetCore.Mvc;

namespace Modules.Supervision;

/// <summary>党务公开: written by officers, read by the members of the organisation.</summary>
[Tags("Bulletins")]
[PartOf(OptionalPart.Records)]
[OpenToUnconfirmed]
internal sealed class BulletinRoutes : IRoutes
{
    /// <summary>A bulletin may be of any length. This is some 300,000 characters.</summary>
    private static readonly RequestSizeLimitAttribute WordsSize = new(1024 * 1024);

    public void Map(IEndpointRouteBuilder api)
    {
        api.MapLazyGet("/nodes/{id}/bulletins", OfNode);
        api.MapLazyPost(
            "/nodes/{id}/bulletins",
            async (string id, DraftBulletin request, Acting acting, BulletinService bulletins) =>
                RecordId.Get(await bulletins.Draft(acting, id, request))
        );
        api.MapLazyGet(
            "/bulletins",
            async Task<Answer<BulletinList>> (int? offset, Acting acting, BulletinQueries bulletins) =>
                offset < 0 ? CommonRefusals.Invalid : await bulletins.OfMember(acting, offset ?? 0)
        );
        api.MapLazyGet("/me/namings", async (Acting acting, BulletinQueries bulletins) =>
            Answers.Ok(await bulletins.Namings(acting.Actor.Member))
        );
        api.MapLazyGet("/bulletins/{id}", async (string id, Acting acting, BulletinQueries bulletins) =>
                Answers.Found(await bulletins.Read(acting, id))
            )
            .Shows(Shown.Published);
        api.MapLazyPost(
                "/bulletins/{id}",
                async (string id, WriteBulletin request, Acting acting, BulletinService bulletins) =>
                    Answers.Done(await bulletins.Write(acting, id, request))
            )
            .WithMetadata(WordsSize);
        api.MapLazyPost(
            "/bulletins/{id}/withdraw",
            async (string id, WithdrawBulletin request, Acting acting, BulletinService bulletins) =>
                Answers.Done(await bulletins.Withdraw(acting, id, request))
        );
        api.MapLazyPost(
            "/bulletins/{id}/name",
            async (string id, AgreeToName request, Acting acting, BulletinService bulletins) =>
                Answers.Done(await bulletins.Agree(acting, id, request))
        );
    }

    private static async Task<Answer<BulletinList>> OfNode(
        string id,
        int? offset,
        Acting acting,
        NodeArchive archive,
        BulletinQueries bulletins,
        CancellationToken cancellation
    ) =>
        await archive.Open(acting, id, cancellation) is not var (node, reader)
        || !BulletinQueries.MayWrite(reader, node.Path)
            ? CommonRefusals.NotFound
        : offset < 0 ? CommonRefusals.Invalid
        : await bulletins.OfNode(node, offset ?? 0);
}
