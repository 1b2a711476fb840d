using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Mvc;
using Microsoft.AspNetCore.Routing;
using Platform.Http;
using Platform.Organisation;

namespace Modules.Supervision;

/// <summary>党务公开: written by officers, read by the members of the organisation.</summary>
[Tags("Bulletins")]
[PartOf(OptionalPart.Records)]
[OpenToUnconfirmed]
public sealed class BulletinRoutes : IRoutes
{
    /// <summary>A bulletin may be of any length. This is some 300,000 characters.</summary>
    private static readonly RequestSizeLimitAttribute WordsSize = new(1024 * 1024);

    public void Map(IEndpointRouteBuilder api)
    {
        api.MapLazyGet("/nodes/{id}/bulletins", OfNode);
        api.MapLazyPost(
            "/nodes/{id}/bulletins",
            async (string id, DraftBulletin request, Acting by, BulletinService bulletins) =>
                RecordId.Of(await bulletins.Draft(by, id, request))
        );
        api.MapLazyGet(
            "/bulletins",
            async Task<Answer<BulletinList>> (int? offset, Acting by, BulletinQueries bulletins) =>
                offset < 0 ? Rulebook.Invalid : await bulletins.OfMember(by, offset ?? 0)
        );
        api.MapLazyGet("/me/namings", async (Acting by, BulletinQueries bulletins) =>
            Answers.Ok(await bulletins.Namings(by.Actor.Member))
        );
        api.MapLazyGet("/bulletins/{id}", async (string id, Acting by, BulletinQueries bulletins) =>
                Answers.Found(await bulletins.Read(by, id))
            )
            .Shows(Shown.Published);
        api.MapLazyPost(
                "/bulletins/{id}",
                async (string id, WriteBulletin request, Acting by, BulletinService bulletins) =>
                    Answers.Done(await bulletins.Write(by, id, request))
            )
            .WithMetadata(WordsSize);
        api.MapLazyPost(
            "/bulletins/{id}/withdraw",
            async (string id, WithdrawBulletin request, Acting by, BulletinService bulletins) =>
                Answers.Done(await bulletins.Withdraw(by, id, request))
        );
        api.MapLazyPost(
            "/bulletins/{id}/name",
            async (string id, AgreeToName request, Acting by, BulletinService bulletins) =>
                Answers.Done(await bulletins.Agree(by, id, request))
        );
    }

    private static async Task<Answer<BulletinList>> OfNode(
        string id,
        int? offset,
        Acting by,
        NodeArchive archive,
        BulletinQueries bulletins,
        CancellationToken cancellation
    ) =>
        await archive.Open(by, id, cancellation) is not var (node, reader)
        || !BulletinQueries.MayWrite(reader, node.Path)
            ? Rulebook.NotFound
        : offset < 0 ? Rulebook.Invalid
        : await bulletins.OfNode(node, offset ?? 0);
}
