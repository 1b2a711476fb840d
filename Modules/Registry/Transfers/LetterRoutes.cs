using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Routing;
using Platform.Http;

namespace Modules.Registry;

/// <summary>Letters and receipts between installations, and whose signatures count.</summary>
[Tags("Transfers")]
[OpenToUnconfirmed]
public sealed class LetterRoutes : IRoutes
{
    public void Map(IEndpointRouteBuilder api)
    {
        api.MapLazyGet(
            "/transfers/{id}/letter",
            static async Task<Answer<CaseLetter>> (
                string id,
                Acting by,
                TransferQueries transfers,
                Letters letters,
                CancellationToken cancellation
            ) => await transfers.Open(by, id, cancellation) is { } it ? await letters.Of(it) : Rulebook.NotFound
        );
        api.MapLazyPost(
            "/transfers/{id}/letter",
            static async (string id, AddressLetter request, Acting by, Letters letters) =>
                Answers.Done(await letters.Address(by, id, request))
        );
        api.MapLazyPost(
                "/letters/read",
                static async Task<Answer<LetterRead>> (ShowLetter request, Acting by, Letters letters) =>
                {
                    var (refusal, read) = await letters.Read(by, request.Text);
                    return refusal is null ? read! : refusal;
                }
            )
            .Shows(Shown.Request);
        api.MapLazyPost(
            "/letters/take",
            static async Task<Answer<LetterTaken>> (TakeLetter request, Acting by, Letters letters) =>
            {
                var taken = await letters.Take(by, request);
                return taken.Refusal is { } refusal ? refusal : new LetterTaken(taken.Result);
            }
        );

        var security = api.MapAdmin(Duty.Security);
        security.MapLazyGet("/partners", static async (Partners partners) => Answers.Ok(await partners.Read()));
        security.MapLazyPost("/partners", static async (AddPartner request, Operating by, Partners partners) =>
            Answers.Done(await partners.Add(by, request))
        );
        security.MapLazyDelete("/partners/{id}", static async (string id, Operating by, Partners partners) =>
            Answers.Done(await partners.Remove(by, id))
        );
    }
}

/// <summary>The case that the letter has opened, or the receipt has ended.</summary>
public sealed record LetterTaken(string Transfer);
