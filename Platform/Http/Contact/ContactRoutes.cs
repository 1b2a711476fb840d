using System.Globalization;
using Microsoft.Extensions.Options;

namespace Platform.Http;

/// <summary>Whom to tell about this installation. Anybody can read it; empty: nobody is named.</summary>
[Section("Contact", Applies.AtOnce)]
public sealed class ContactOptions
{
    /// <summary>Who helps where a page cannot be used: a name with a phone number or a mail address.</summary>
    public string Accessibility { get; set; } = "";

    /// <summary>Who takes reports of weaknesses: a mail address, or an address that begins with <c>https:</c> or <c>tel:</c>.</summary>
    public string Security { get; set; } = "";
}

/// <summary>What the public pages say about whom to contact.</summary>
[Tags("Contact")]
public sealed class ContactRoutes : IRoutes
{
    public void Map(IEndpointRouteBuilder api) =>
        api.MapLazyGet("/contact", static (IOptions<ContactOptions> contact) => Answers.Ok(contact.Value))
            .AllowAnonymous();
}

/// <summary>RFC 9116.</summary>
public static class SecurityTxt
{
    private const string Path = "/.well-known/security.txt";

    /// <summary>It is made from the settings of the moment, so only a copy of it can grow old.</summary>
    private const int Days = 90;

    public static void MapSecurityTxt(this IEndpointRouteBuilder endpoints) =>
        endpoints
            .MapLazyGet(Path, static (HttpRequest request, IOptions<ContactOptions> contact, TimeProvider clock) =>
            {
                var own = $"{request.Scheme}://{request.Host}";
                return Results.Text(
                    string.Create(
                        CultureInfo.InvariantCulture,
                        $"""
                        Contact: {Address(contact.Value.Security) ?? $"{own}/accessibility#contact"}
                        Expires: {clock.GetUtcNow().AddDays(Days):yyyy-MM-dd}T00:00:00Z
                        Preferred-Languages: zh, en
                        Canonical: {own}{Path}

                        """
                    ),
                    "text/plain; charset=utf-8"
                );
            })
            .AllowAnonymous()
            .ExcludeFromDescription();

    /// <summary>Null for plain words, which the page shows instead.</summary>
    private static string? Address(string typed) =>
        typed.Any(static sign => sign is <= ' ' or > '~') ? null
        : typed.Split(':')[0] is "https" or "mailto" or "tel" ? typed
        : typed.Contains('@', StringComparison.Ordinal) ? $"mailto:{typed}"
        : null;
}
