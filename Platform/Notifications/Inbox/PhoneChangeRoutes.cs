using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Routing;
using Platform.Http;
using Platform.Organisation;

namespace Platform.Notifications;

/// <summary>Changing one's own phone number. The number can reset the password, so the password is asked for first.</summary>
[Tags("Inbox")]
[OpenToUnconfirmed]
public sealed class PhoneChangeRoutes : IRoutes
{
    public void Map(IEndpointRouteBuilder api)
    {
        api.MapLazyPost("/me/phone/change/code", RequestCode);
        api.MapLazyPost("/me/phone/change", async (NewPhoneCode request, HttpContext context, PhoneChanges phones) =>
            Answers.Done(await phones.Confirm(context.User.Member(), request.Code))
        );
    }

    private static async Task<Answer> RequestCode(
        NewPhone request,
        HttpContext context,
        AccountService accounts,
        SignInService service,
        PhoneChanges phones,
        CancellationToken cancellation
    )
    {
        var member = context.User.Member();
        if (request.Password is not { Length: > 0 and <= PasswordPolicy.Longest * 2 } password)
        {
            return CommonRefusals.Invalid;
        }

        var hash = (await accounts.Load(member, cancellation))?.Hash ?? "";
        if (await service.RecheckAsync(context, hash, password, cancellation) is { } refused)
        {
            return refused;
        }

        var (refusal, wait) = await phones.RequestCode(member, request.Phone);
        return wait is { } again ? Answers.Refused(refusal!, again) : Answers.Done(refusal);
    }
}

/// <summary>Asks for a code to the new number.</summary>
public sealed record NewPhone(string? Phone, string? Password)
{
    public override string ToString() => nameof(NewPhone);
}

/// <summary>The code that came to the new number.</summary>
public sealed record NewPhoneCode(string? Code);
