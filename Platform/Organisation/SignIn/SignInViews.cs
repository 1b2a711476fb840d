namespace Platform.Organisation;

/// <summary>A sign-in. <paramref name="Device"/> is a name the member knows the device by (≤60 code points, optional).</summary>
/// <param name="Number">The registration number, or the phone number on the roster.</param>
/// <param name="Phone">From now on the messenger or company account that the member came from signs them in.</param>
public sealed record SignInRequest(string? Number, string? Password, [Optional] string? Device, [Optional] bool Phone)
{
    /// <summary>Never the number nor the password, wherever a request is printed.</summary>
    public override string ToString() => nameof(SignInRequest);
}

public sealed record SignOutRequest([Optional] bool Everywhere);

public sealed record PasswordRequest(string? Current, string? Next)
{
    /// <summary>Never a password, wherever a request is printed.</summary>
    public override string ToString() => nameof(PasswordRequest);
}
