using Microsoft.AspNetCore.Identity;
using Microsoft.Extensions.Options;
using Platform.Organisation;
using Web.Tests.Organisation;

namespace Web.Tests.Support;

/// <summary>
/// Tests sign in hundreds of times. The slow hash has tests of its own in <see cref="PasswordsTests"/>.
/// </summary>
internal static class QuickHash
{
    private const int Iterations = 1_000;

    public static void Use(PasswordHasherOptions options) => options.IterationCount = Iterations;

    public static string Of(string password) =>
        new Passwords(Options.Create(new PasswordHasherOptions { IterationCount = Iterations })).Hash(password);
}
