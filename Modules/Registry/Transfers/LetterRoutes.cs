namespace Modules.Registry;

/// <summary>Letters and receipts between installations, and whose signatures count.</summary>
[Tags("Transfers")]
[OpenToUnconfirmed]
internal sealed class LetterRoutes : IRoutes
{
    public void Map(IEndpointRouteBuilder api)
    {
        api.MapLazyGet(
            "/transfers/{id}/letter",
            static async Task<Answer<CaseLetter>> (
                string id,
                Acting acting,
                TransferQueries transfers,
                Letters letters,
                CancellationToken cancellation
            ) =>
                await transfers.Open(acting, id, cancellation) is { } it
                    ? await letters.Get(it)
                    : CommonRefusals.NotFound
        );
        api.MapLazyPost(
            "/transfers/{id}/letter",
            static async (string id, AddressLetter request, Acting acting, Letters letters) =>
                Answers.Done(await letters.Address(acting, id, request))
        );
        api.MapLazyPost(
                "/letters/read",
                static async Task<Answer<LetterRead>> (ShowLetter request, Acting acting, Letters letters) =>
                {
                    var (refusal, read) = await letters.Read(acting, request.Text);
                    return refusal is null ? read! : refusal;
                }
            )
            .Shows(Shown.Request);
        api.MapLazyPost(
            "/letters/take",
            static async Task<Answer<LetterTaken>> (TakeLetter request, Acting acting, Letters letters) =>
            {
                var taken = await letters.Take(acting, request);
                return taken.Refusal is { } refusal ? refusal : new LetterTaken(taken.Result);
            }
        );

        var security = api.MapAdmin(Duty.Security);
        security.MapLazyGet("/partners", static async (Partners partners) => Answers.Ok(await partners.Read()));
        security.MapLazyPost("/partners", static async (AddPartner request, Operating caller, Partners partners) =>
            Answers.Done(await partners.Add(caller, request))
        );
        security.MapLazyDelete("/partners/{id}", static async (string id, Operating caller, Partners partners) =>
            Answers.Done(await partners.Remove(caller, id))
        );
    }
}

/// <summary>The case that the letter has opened, or the receipt has ended.</summary>
internal sealed record LetterTaken(string Transfer);
