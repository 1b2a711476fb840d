using System.Security.Claims;
using System.Security.Cryptography;
using Microsoft.AspNetCore;
using Microsoft.AspNetCore.Authentication;
using Microsoft.AspNetCore.DataProtection;
using Microsoft.AspNetCore.Http;
using Microsoft.IdentityModel.Tokens;
using OpenIddict.Abstractions;
using OpenIddict.Server;
using OpenIddict.Server.AspNetCore;
using static OpenIddict.Abstractions.OpenIddictConstants;
using static OpenIddict.Server.OpenIddictServerEvents;

namespace Demo.Simulate;

/// <summary>
/// A company's OpenID Connect server: OpenIddict, without a database. It insists on PKCE and on the client's secret, and takes any
/// person. Like many servers, it gives the 工号 and the phone only to who asks for the user's info.
/// </summary>
internal static class OidcPlayed
{
    public const string Path = "/oidc";
    public const string Client = "hub";
    public const string Secret = "demo";

    /// <summary>Put together at the first call, with services of its own: most simulators are never asked.</summary>
    public static void Map(WebApplication app, Simulator company, TimeProvider clock)
    {
        var server = new Lazy<ServiceProvider>(() => Build(company, clock));
        app.Map(Path, (IApplicationBuilder branch) => branch.Run(async context =>
            {
                await using var scope = server.Value.CreateAsyncScope();
                context.RequestServices = scope.ServiceProvider;
                await new AuthenticationMiddleware(
                    Authorize,
                    server.Value.GetRequiredService<IAuthenticationSchemeProvider>()
                ).Invoke(context);
            }));
    }

    private static Task Authorize(HttpContext context)
    {
        if (context.GetOpenIddictServerRequest() is not { } requested)
        {
            return Results.NotFound().ExecuteAsync(context);
        }

        return Simulator.InHand(context.Request) is { } user
            ? context.SignInAsync(
                OpenIddictServerAspNetCoreDefaults.AuthenticationScheme,
                new ClaimsPrincipal(new ClaimsIdentity([new Claim(Claims.Subject, user)], "company")).SetScopes(
                    requested.GetScopes()
                )
            )
            : Simulator.ShowSignInForm(context.Request, "公司账号").ExecuteAsync(context);
    }

    private static ServiceProvider Build(Simulator company, TimeProvider clock)
    {
        var services = new ServiceCollection();
        services.AddLogging().AddDataProtection().UseEphemeralDataProtectionProvider();
        services
            .AddOpenIddict()
            .AddServer(server =>
            {
                server
                    .EnableDegradedMode()
                    .AllowAuthorizationCodeFlow()
                    .RequireProofKeyForCodeExchange()
                    .RegisterScopes(Scopes.Profile, Scopes.Phone)
                    .SetAuthorizationEndpointUris("authorize")
                    .SetTokenEndpointUris("token")
                    .SetUserInfoEndpointUris("userinfo")
                    .AddEphemeralSigningKey(SecurityAlgorithms.EcdsaSha256)
                    .AddEncryptionKey(new SymmetricSecurityKey(RandomNumberGenerator.GetBytes(32)))
                    .Configure(options => options.TimeProvider = clock);
                server.UseAspNetCore().DisableTransportSecurityRequirement().EnableAuthorizationEndpointPassthrough();
                On<ValidateAuthorizationRequestContext>(static request => Admit(request, request.ClientId == Client));
                // The client is looked at before its code.
                On<ValidateTokenRequestContext>(
                    static request => Admit(request, request is { ClientId: Client, Request.ClientSecret: Secret }),
                    OpenIddictServerHandlers.Exchange.ValidateAuthentication.Descriptor.Order - 1
                );
                On<HandleUserInfoRequestContext>(request =>
                {
                    var employee = company.Employee(request.Subject!);
                    (request.Claims["employee_number"], request.Claims[Claims.Name]) = (
                        employee.StaffNumber,
                        employee.Name
                    );
                    (request.PhoneNumber, request.PhoneNumberVerified, request.Email) = (
                        employee.Phone,
                        employee.IsPhoneVerified,
                        employee.Mail
                    );
                });

                void On<T>(Action<T> handle, int order = 0)
                    where T : BaseContext =>
                    server.AddEventHandler<T>(handler =>
                        handler
                            .SetOrder(order)
                            .UseInlineHandler(context =>
                            {
                                handle(context);
                                return default;
                            })
                    );
            });
        return services.BuildServiceProvider();
    }

    private static void Admit(BaseValidatingContext request, bool isKnown)
    {
        if (!isKnown)
        {
            request.Reject(Errors.InvalidClient);
        }
    }
}
